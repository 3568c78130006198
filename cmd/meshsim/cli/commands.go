package cli

import "github.com/spf13/cobra"

// The help lists commands in the order in which they are added. cobra has only a global
// switch for that.
func init() { cobra.EnableCommandSorting = false }

// addCommands adds every command to root, in the groups and the order of the help.
func (a *app) addCommands(root *cobra.Command) {
	var (
		run     = &cobra.Group{ID: "run", Title: "Run scenarios:"}
		debug   = &cobra.Group{ID: "debug", Title: "Debug a failure:"}
		analyse = &cobra.Group{ID: "analyse", Title: "Analyse results and networks:"}
		author  = &cobra.Group{ID: "author", Title: "Author scenarios and nodes:"}
	)
	root.AddGroup(run, debug, analyse, author)
	for _, row := range []struct {
		group   *cobra.Group
		command *cobra.Command
	}{
		{run, a.runCommand()},
		{run, a.sweepCommand()},
		{run, a.fuzzCommand()},
		{run, a.demoCommand()},

		{debug, a.explainCommand()},
		{debug, a.inspectCommand()},
		{debug, a.logsCommand()},
		{debug, a.shrinkCommand()},
		{debug, a.blameCommand()},
		{debug, a.keepCommand()},
		{debug, a.forkCommand()},
		{debug, a.replayCommand()},
		{debug, a.diffCommand()},
		{debug, a.checkCommand()},

		{analyse, a.reportCommand()},
		{analyse, a.exportCommand()},
		{analyse, a.topologyCommand()},

		{author, a.scenarioCommand()},
		{author, a.externalCommand()},
		{author, a.goCommand()},
	} {
		row.command.GroupID = row.group.ID
		root.AddCommand(row.command)
	}
	root.AddCommand(a.versionCommand(), a.languageTopic())
	root.SetHelpCommand(helpCommand())
}
