package cli

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// rankingFlags ask for the rows of a file that fit a model least, and for how well they match known outliers.
type rankingFlags struct {
	labels string
	top    int
	to     figureFile

	known []int // the class of each row, 0 or 1
	names []string
}

func (r *rankingFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&r.labels, "labels", "", "a `column` of POINTS with two values, the second of which marks the known outliers; prints the AUROC with which they are found")
	f.IntVar(&r.top, "top", 0, "name this many rows with the highest energies or outlier scores, which fit the model least")
	r.to.what = "how the energies are distributed"
	r.to.add(cmd)
}

func (r *rankingFlags) read(cmd console.Call, path string, readings []string) error {
	if r.top < 0 {
		return console.FlagErrorf("--top", "%d, want 0 or more rows", r.top)
	}
	if err := r.to.read(cmd); err != nil || r.labels == "" {
		return err
	}
	if findSent(cmd, path) != nil {
		return console.FlagErrorf("--labels", "works only with a file on a disk, and %s came through the pipe: leave it out", path)
	}
	cfg, err := dataOf(cmd, path, readings)
	if err != nil {
		return err
	}
	cfg.Data.Labels, cfg.Data.Columns = r.labels, nil
	if cfg.Data.Categories == nil && cfg.Data.StateKind() == "real" { // ranks such as 3+ cannot be read otherwise
		cfg.Data.Categories = datasets.FindCategories(cfg.Data, cfg.Dir)
	}
	d, err := datasets.Whole(cfg.Data, 0, cfg.Dir)
	if err != nil {
		return console.FlagErrorf("--labels", "%w", err)
	}
	if r.known, r.names = d.Labels, d.ClassNames; d.Classes() != 2 {
		return console.FlagErrorf("--labels", "column %s has %d values, want two", r.labels, d.Classes())
	}
	if r.names == nil {
		r.names = []string{"0", "1"}
	}
	return nil
}

// show adds the ranking to the summary, and draws it.
func (r *rankingFlags) show(s *query.Scores, into *energySummary) error {
	if r.known != nil && len(r.known) != len(s.Energy) {
		return console.FlagErrorf("--labels", "column %s has %d rows with a value, and there are %d energies: want a value in each row", r.labels, len(r.known), len(s.Energy))
	}
	if r.known == nil && r.top == 0 && r.to.path == "" {
		return nil
	}
	ranking := s.Rank(r.known)
	sets := []plots.Named{{Name: "rows", Values: ranking.Values[0]}}
	if r.known != nil {
		sets = []plots.Named{{Name: r.labels + " " + r.names[0], Values: ranking.Values[0]}, {Name: r.labels + " " + r.names[1], Values: ranking.Values[1]}}
	}
	title, axis, subtitle := "Energies", "energy (nats)", ""
	if s.Outlier != nil {
		title, axis = "Outlier scores", "outlier score"
	}
	if into.ROCArea = finite(ranking.AUROC); into.ROCArea != nil {
		subtitle = fmt.Sprintf("area under the ROC curve %.3f", ranking.AUROC)
		into.about = fmt.Sprintf("%s: how often a row with %s has more energy than one with %s", subtitle, sets[1].Name, sets[0].Name)
		if s.Outlier != nil {
			into.EnergyROCArea = &ranking.EnergyAUROC
			into.about = fmt.Sprintf("%s: how often a row with %s has a higher outlier score than one with %s; %.3f by energy", subtitle, sets[1].Name, sets[0].Name, ranking.EnergyAUROC)
		}
	}
	for _, i := range ranking.Order[:min(r.top, len(ranking.Order))] {
		row := scoredRow{Name: s.Name(i), Energy: s.Energy[i]}
		if s.OddCells != nil {
			row.OddCell = s.OddCells[i].String()
		}
		if s.Outlier != nil {
			row.Outlier = &s.Outlier[i]
		}
		into.Top = append(into.Top, row)
	}
	return r.to.save(func() (*plots.Figure, error) { return plots.Histograms(title, subtitle, axis, sets...) })
}
