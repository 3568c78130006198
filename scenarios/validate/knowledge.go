package validate

import (
	"strings"
	"unicode"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

func newVocabulary[T any](is string, entries []T, word func(*T) string, open bool) *schema.Vocabulary {
	v := &schema.Vocabulary{Is: is, Known: map[string]bool{}, Open: open}
	for i := range entries {
		if w := word(&entries[i]); !v.Known[w] {
			v.Words, v.Known[w] = append(v.Words, w), true
		}
	}
	return v
}

// checkVocabulary reports a word that is not in the vocabulary.
func checkVocabulary(v *schema.Vocabulary, r *schema.Report, key, word string) {
	if v.Known[word] || v.Open || r.Touches(key) {
		return
	}
	most := v.Words[:min(len(v.Words), topology.MaxSuggestions)]
	r.Add(key, word, "is not %s%s", v.Is, schema.Suggest(word, most))
}

// checkKnowledge checks facts and sources, and references to them.
func checkKnowledge(s *schema.Scenario, r *schema.Report) {
	k := &s.Knowledge
	unsure := func(list string, n int) bool { return r.Touches("knowledge."+list) || n == 0 && r.Touches("knowledge") }
	noFacts, noSources := unsure("facts", len(k.Facts)), unsure("sources", len(k.Sources))
	facts := newVocabulary("the id of a fact", k.Facts, func(f *schema.Fact) string { return f.ID }, noFacts)
	domains := newVocabulary("the domain of a fact", k.Facts, func(f *schema.Fact) string { return f.Domain }, noFacts)
	sources := newVocabulary("the uri of a source", k.Sources, func(s *schema.Source) string { return s.URI }, noSources)
	schema.CheckNames(r, "knowledge.facts", k.Facts, func(f schema.Fact) string { return f.ID })
	schema.CheckNames(r, "knowledge.sources", k.Sources, func(s schema.Source) string { return s.URI })
	for i := range k.Facts {
		checkTerm(r, schema.ElementPath("knowledge.facts", i)+".id", k.Facts[i].ID)
	}
	for i := range k.Sources {
		path := schema.ElementPath("knowledge.sources", i)
		checkTerm(r, path+".uri", k.Sources[i].URI)
		said := map[string]bool{}
		for n, id := range k.Sources[i].Says {
			key := schema.ElementPath(path+".says", n)
			if checkVocabulary(facts, r, key, id); said[id] {
				r.Add(key, id, "is named twice")
			}
			said[id] = true
		}
	}
	citing := func(path, domain, source string) {
		if domain != "" {
			checkVocabulary(domains, r, path+".domain", domain)
		} else if len(k.Facts) == 0 && !noFacts {
			r.Add(path, nil, "has no facts to send; add facts to [knowledge]")
		}
		if source != "" {
			checkVocabulary(sources, r, path+".source", source)
		}
	}
	for i := range s.Traffic {
		switch kind := s.Traffic[i].Kind.(type) {
		case schema.Facts:
			citing(schema.ElementPath("traffic", i), kind.Domain, "")
		case schema.Claims:
			citing(schema.ElementPath("traffic", i), kind.Domain, kind.Source)
		}
	}
	for i := range s.Adversaries {
		if liesAboutFacts(&s.Adversaries[i]) && len(k.Facts) == 0 && !noFacts {
			r.Add(schema.ElementPath("adversary", i), nil, "%s", missingForLies(s))
			continue
		}
		switch kind := s.Adversaries[i].Behaviour.(type) {
		case schema.Lie:
			citing(schema.ElementPath("adversary", i), kind.Domain, "")
		case schema.SybilAttack:
			citing(schema.ElementPath("adversary", i), "", "")
		}
	}
	for i := range s.Actions {
		if claim, ok := s.Actions[i].Kind.(schema.Claim); ok {
			path := schema.ElementPath("action", i)
			if checkVocabulary(facts, r, path+".fact", claim.Fact); claim.Source != "" {
				checkVocabulary(sources, r, path+".source", claim.Source)
			}
		}
	}
}

// checkTerm refuses characters that would make a term ambiguous: blanks in statements
// such as "not f1", and |, which separates the parts that a source signs.
func checkTerm(r *schema.Report, key, term string) {
	if strings.ContainsFunc(term, func(c rune) bool { return c == '|' || unicode.IsSpace(c) }) && !r.Touches(key) {
		r.Add(key, term, "can't contain spaces or |")
	}
}

// checkFactNodes reports unknown nodes in facts.
func checkFactNodes(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	for i := range s.Knowledge.Facts {
		f, path := &s.Knowledge.Facts[i], schema.ElementPath("knowledge.facts", i)
		m.CheckNodes(r, path+".known_by", f.KnownBy)
		if hasMistakes(s.Knowledge.Facts[i]) {
			m.CheckNodes(r, path+".wrong_at", f.WrongAt)
		}
	}
}

// hasMistakes reports whether a fact's wrong_at selects any node. It may be 0%, so that a sweep can start there.
func hasMistakes(f schema.Fact) bool {
	random, at := schema.FindRandom(f.WrongAt)
	zeroPercent := at == 0 && len(f.WrongAt) == 1 && random.Count(1) == 0
	return len(f.WrongAt) > 0 && !zeroPercent
}
