package clustercmd

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The tables of machines. A machine is a process of `replica`, which has a replica on each of its cards.

// cardsByUse has the numbers of a machine's cards, by what they do.
type cardsByUse map[string][]string

// machines has the cards of machines, by their names.
type machines map[string]cardsByUse

// add adds a replica. One without a process is a machine with one card.
func (m machines) add(process, replica, use string) {
	name, number := cmp.Or(process, replica), "0"
	if process != "" {
		number = strings.TrimPrefix(replica, process+"-")
	}
	if m[name] == nil {
		m[name] = cardsByUse{}
	}
	m[name][use] = append(m[name][use], number)
}

func (m machines) sheet() *console.Sheet {
	s := &console.Sheet{Header: []string{"machine", "cards", "use"}}
	for _, name := range slices.Sorted(maps.Keys(m)) {
		var uses []string
		cards := 0
		for _, use := range slices.Sorted(maps.Keys(m[name])) {
			numbers := m[name][use]
			slices.SortFunc(numbers, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
			cards += len(numbers)
			uses = append(uses, use+": "+strings.Join(numbers, " "))
		}
		s.Row(name, cards, strings.Join(uses, "; "))
	}
	return s
}

func machineSheet(pool []api.PoolReplica) func() *console.Sheet {
	return func() *console.Sheet {
		all := machines{}
		var notes []string
		for _, r := range pool {
			use := cmp.Or(r.Fault, "free")
			if r.Experiment != "" {
				use = strings.TrimSuffix("for "+r.Experiment+", "+r.Fault, ", ")
			}
			all.add(r.Process, r.ID, use)
			notes = append(notes, faultNotes(r)...)
		}
		s := all.sheet()
		s.Notes = notes
		return s
	}
}

// faultNotes returns a line about a replica's card if it has a fault.
func faultNotes(r api.PoolReplica) []string {
	if r.Fault == "" {
		return nil
	}
	return []string{console.OneLine(fmt.Sprintf("%s: %s", r.ID, cmp.Or(r.Message, cmp.Or(r.Card, "its card")+" is "+r.Fault)))}
}

// replicaSheets returns the table of an experiment's replicas, after one of their machines if some share a process.
func replicaSheets(list []api.Replica) []func() *console.Sheet {
	if !slices.ContainsFunc(list, func(r api.Replica) bool { return r.Process != "" }) {
		return []func() *console.Sheet{replicaSheet(list)}
	}
	all := machines{}
	for _, r := range list {
		all.add(r.Process, r.Name, stateOf(r))
	}
	return []func() *console.Sheet{all.sheet, replicaSheet(list)}
}

func stateOf(r api.Replica) string {
	if r.Slow {
		return r.State + ", " + api.CardSlow
	}
	return r.State
}
