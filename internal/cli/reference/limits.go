package reference

import (
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

const limitsFile = "limits.md"

// limitsPage lists the largest values of keys and flags.
func limitsPage() string {
	var b strings.Builder
	b.WriteString(generated + "# Limits\n\nLarger numbers are refused before any work, by the command and in Python and Go. Stored runs open whatever their numbers are. " +
		"Below the limits, what does not fit into the memory of the machine is refused too. Other keys have their limits on their own pages, or cost nothing.\n\n" +
		"| at most | keys | flags |\n|---|---|---|\n")
	code := func(prefix string, names []string) string {
		quoted := make([]string, len(names))
		for i, name := range names {
			quoted[i] = "`" + prefix + name + "`"
		}
		return strings.Join(quoted, ", ")
	}
	for _, l := range experiment.Limits() {
		fmt.Fprintf(&b, "| %d | %s | %s |\n", l.Max, code("", l.Keys), code("--", l.Flags))
	}
	fmt.Fprintf(&b, "\nAll groups together have at most %d shards. On a cluster, the text of an experiment with its defaults has at most %d KiB.\n\n"+
		"One replica reports for a few hundred groups, and fewer with many rungs. A training whose rows, chains or activations exceed the memory, or `ulimit`, is refused by its key.\n",
		experiment.MaxShards, ledger.MaxSpec>>10)
	return b.String()
}
