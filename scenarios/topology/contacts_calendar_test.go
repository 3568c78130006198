package topology_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

// datedPlan is a contact table with a link of its own for each "start;end[;date]".
func datedPlan(times ...string) string {
	text := "source;target;direction;start;end;date\n"
	for i, row := range times {
		text += fmt.Sprintf("a;b%d;forward;%s\n", i, row)
	}
	return text
}

func TestContactsWithDates(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		rows         []string
		assume, want string
	}{
		{[]string{"08:16;08:20", "08:15:30;08:15:30,5"}, "", "30s-4m30s 0s-500ms"},
		{[]string{"12:00 AM;12:30 p.m.", "1:00\u202fPM;11:00 pm"}, "", "0s-12h30m0s 13h0m0s-23h0m0s"},
		{[]string{"46082.99;46083.25", "46083,3333333333;46084"}, `"dates=excel"`, "0s-6h14m24s 8h14m24s-24h14m24s"},
		{[]string{"23:50;24:10"}, "", "0s-20m0s"},
		{[]string{"2026-02-28 23:50;2026-03-01 00:10"}, "", "0s-20m0s"},
		{[]string{"2026-03-29T01:30:00+01:00;2026-03-29T03:30:00+0200", "2026-03-29T00:45Z;2026-03-28 20:00 -05"}, "", "0s-1h0m0s 15m0s-30m0s"},
		{[]string{"1 Mar 2026 08:15:00.000;Mar 2, 2026 8:15 AM;"}, "", "0s-24h0m0s"},
		{[]string{"08:00;09:00;2026-03-01", "08:00;09:00;2026-03-02"}, "", "0s-1h0m0s 24h0m0s-25h0m0s"},
		{[]string{"01.02.2026;02.02.2026"}, "", "0s-24h0m0s"},
		{[]string{"01/02/2026;13/02/2026"}, "", "0s-288h0m0s"},
		{[]string{"02/01/2026;02/13/2026"}, "", "0s-288h0m0s"},
		{[]string{"1/2/26 8:00;1/2/26 9:00"}, "", "0s-1h0m0s"},
		{[]string{"01/02/2026;02/02/2026"}, `"dates=dmy"`, "0s-24h0m0s"},
		{[]string{"01/02/2026;02/02/2026"}, `"dates=mdy"`, "0s-744h0m0s"},
	} {
		scenario := scenariotest.ContactsTopology
		if c.assume != "" {
			scenario += "assume = [" + c.assume + "]\n"
		}
		s, err := scenariotest.Parse(scenario, "plan", datedPlan(c.rows...))
		require.NoError(t, err, c.rows)
		m, err := topology.New(s)
		require.NoError(t, err)
		var got []string
		for _, contact := range m.Contacts {
			got = append(got, fmt.Sprintf("%v-%v", time.Duration(contact.Start), time.Duration(contact.End)))
		}
		assert.Equal(t, c.want, strings.Join(got, " "), c.rows)
		assert.Contains(t, scenariotest.Warnings(s), "time zero")
	}
}

func TestContactsWithUnclearDates(t *testing.T) {
	t.Parallel()
	for _, c := range [][]string{
		{"--assume dates=excel", "46082.99;46083.25"},
		{"crosses midnight", "23:50;00:10"},
		{"--assume dates=dmy", "01/02/2026;02/02/2026"},
		{"--assume dates=dmy", "13/02/2026;02/14/2026"},
		{"--assume dates=dmy", "26/03/01;26/03/02"},
		{"with and without a time zone", "2026-03-01T08:00Z;2026-03-01T09:00"},
		{"with and without a date", "2026-03-01 08:00;09:00"},
		{"one format for all rows", "0s;5s", "08:00;09:00"},
		{"one format for all rows", "08:00;09:00", "0s;5s"},
		{"not a valid date or time", "2026-02-30;2026-03-05"},
		{"not a valid date or time", "08:00 CET;09:00 CET"},
		{"not a valid date or time", "13:00 PM;14:00 PM"},
		{"out of range", "2026-01-01;2028-01-01"},
	} {
		_, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", datedPlan(c[1:]...))
		assert.ErrorContains(t, err, c[0], c[1:])
	}
}

func TestSecondsThatResembleSerialDates(t *testing.T) {
	t.Parallel()
	const short = "source,target,start,end\na,b,46082.25,46082.5\n"
	for _, c := range []struct {
		text, more string
		warns      bool
	}{
		{short, `assume = ["dates=none"]`, false},
		{short, fmt.Sprintf("[files]\nplan = %q", schema.Pack([]byte(short))), true},
		{"source,target,start_s,end_s\na,b,46082.25,46082.5\n", "", false},
		{"source,target,start,end\na,b,46082.25,46142\n", "", true},
		{short + "a,b,60000,60000.5\n", "", false},
	} {
		s := scenariotest.MustParse(t, scenariotest.ContactsTopology+c.more+"\n", "plan", c.text)
		m, err := topology.New(s)
		require.NoError(t, err)
		assert.Equal(t, 46082250*time.Millisecond, time.Duration(m.Contacts[0].Start), c)
		assert.Equal(t, c.warns, strings.Contains(fmt.Sprint(scenariotest.Warnings(s)), "serial date"), c)
	}
}
