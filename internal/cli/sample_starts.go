package cli

import (
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func isStarts(flag string) bool { return flag == "starts" }

// readStarts returns the starts that the value of --starts names for a run: a word, or else a file of rows.
func readStarts(cmd console.Call, m *query.Model, value string) (query.Starts, error) {
	if value == "" || value == query.StartsData || value == query.StartsReference || value == query.StartsSubfamilies {
		return query.Starts{Named: value}, nil
	}
	rows, err := readPoints(cmd, value, nil, &m.Run().Parts.Config.Data, func(f query.RowsFile) (*datasets.Dataset, error) {
		return m.ReadPoints(f, "known")
	})
	return query.Starts{Rows: rows}, err
}
