package cli

import (
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
)

// contactsRequest has the settings of the command contacts, and of a session's call with that name.
type contactsRequest struct {
	familyFlags
	distances, numbering string
	cutoff               float64
	separation           int
}

func newContactsCommand() *cobra.Command {
	var r contactsRequest
	cmd := &cobra.Command{
		Use:   "contacts --run DIR",
		Short: "Predict contacts, and compare them with a structure",
		Long: `List the pairs of columns of a Potts model by their contact score, the highest first, with the residues of the reference.

--distances is a table of text whose rows have two positions first and their distance last. The precision is the share of
contacts among the best L/2, L and 2L pairs, for L columns. Pairs with a position that the table never names are left out, and
other pairs that it lacks are no contacts. If the list has no distance above the cutoff, all positions count.

` + referenceHelp,
		Example: `  coordinator contacts --run runs/family --reference wild-type.fasta
  coordinator contacts --run runs/family --distances distances.txt --numbering residues --figure contacts.png`,
		Args: console.NoArgs,
	}
	r.bind(cmd)
	runSummarised(cmd, nil, r.rank)
	return cmd
}

// bind gives every setting its name and its default.
func (r *contactsRequest) bind(cmd console.Call) {
	r.bindShared(cmd, "contact-scores.csv", "the best L pairs")
	f := cmd.Flags()
	f.StringVar(&r.distances, "distances", "", "a `file` with the distances of pairs in a structure")
	f.StringVar(&r.numbering, "numbering", "", "what its positions are: columns, from 1, or residues (default: the one that fits)")
	f.Float64Var(&r.cutoff, "cutoff", query.DefaultCutoff, "pairs below this `distance` are contacts")
	f.IntVar(&r.separation, "separation", query.DefaultSeparation, "leave out pairs that are fewer positions apart")
}

func (r *contactsRequest) answer(cmd console.Call) (any, error) { return r.rank(cmd) }

// rank writes the pairs, and returns their summary.
func (r *contactsRequest) rank(cmd console.Call) (_ *contactsSummary, err error) {
	s, err := r.open(cmd)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	asked := query.ContactsRequest{Reference: r.reference, Separation: &r.separation, DistancesName: r.distances, Numbering: r.numbering}
	if console.Changed(cmd, "cutoff") {
		asked.Cutoff = &r.cutoff
	}
	if r.distances != "" {
		if asked.Distances, err = readResidueTable(cmd, r.distances); err != nil {
			return nil, err
		}
	}
	got, err := s.Contacts(asked)
	if err != nil {
		return nil, err
	}
	if err := r.figure.save(got.Figure); err != nil {
		return nil, err
	}
	rows := [][]string{{"i", "j", "score", "residue_i", "residue_j", "distance"}}
	for _, c := range got.Pairs {
		rows = append(rows, []string{strconv.Itoa(c.Columns[0] + 1), strconv.Itoa(c.Columns[1] + 1), fmt.Sprintf("%.6g", c.Score), c.Residues[0], c.Residues[1], fmt.Sprint(c.Distance)})
	}
	summary := &contactsSummary{Reference: got.Reference, Numbering: got.Numbering, Pairs: len(got.Pairs), Precision: got.Precision, Notes: got.Notes, Out: r.out}
	return summary, writeTable(cmd, r.out, rows)
}

type contactsSummary struct {
	Reference string            `json:"reference"` // "" without one
	Numbering string            `json:"numbering"`
	Pairs     int               `json:"pairs"`
	Precision []query.Precision `json:"precision"` // that of all pairs is what chance gives
	Notes     []query.Message   `json:"notes"`
	Out       string            `json:"out"`
}

func (s *contactsSummary) print(w io.Writer) error {
	if len(s.Precision) > 0 {
		t := console.NewTable(w, "best", "pairs", "precision")
		for _, p := range s.Precision {
			t.AppendRow([]any{p.Best, p.Pairs, fmt.Sprintf("%.3f", p.Precision)})
		}
		rightAligned(t, 3)
		t.Render()
	}
	return console.Printf(w, "%d %s of %s → %s\n", s.Pairs, console.Plural(s.Pairs, "pair"), s.Numbering, s.Out)
}
