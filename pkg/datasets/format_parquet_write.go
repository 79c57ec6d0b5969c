package datasets

import (
	"fmt"
	"io"
	"iter"
	"slices"
	"strconv"

	"github.com/parquet-go/parquet-go"
)

// WriteParquet writes a table as a Parquet file. records has its rows as text, and is read twice. text says for each column whether it has
// words; another one is INT64 if all its numbers are whole, and DOUBLE otherwise. If names is nil, the columns are called 1, 2, ….
// An empty cell among numbers is null.
func WriteParquet(w io.Writer, names []string, text []bool, records iter.Seq[[]string]) error {
	fractions, optional := make([]bool, len(text)), make([]bool, len(text))
	for record := range records {
		for j, cell := range record {
			if !text[j] && cell == "" {
				optional[j] = true
			} else if !text[j] && !fractions[j] {
				_, err := strconv.ParseInt(cell, 10, 64)
				fractions[j] = err != nil
			}
		}
	}
	table := orderedGroup{Group: parquet.Group{}}
	for j := range text {
		name, node := strconv.Itoa(j+1), parquet.Int(64)
		if names != nil {
			name = names[j]
		}
		if text[j] {
			node = parquet.String()
		} else if fractions[j] {
			node = parquet.Leaf(parquet.DoubleType)
		}
		if optional[j] {
			node = parquet.Optional(node)
		}
		if table.Group[name] != nil {
			return fmt.Errorf("datasets: write parquet: two columns are called %q, want a name that ends in .csv", name)
		}
		table.Group[name], table.order = node, append(table.order, name)
	}
	out := parquet.NewWriter(w, parquet.NewSchema("rows", table), parquet.Compression(&parquet.Snappy))
	row := make(parquet.Row, len(text))
	for record := range records {
		for j, cell := range record {
			switch {
			case text[j]:
				row[j] = parquet.ByteArrayValue([]byte(cell))
			case cell == "":
				row[j] = parquet.NullValue()
			case fractions[j]:
				v, err := strconv.ParseFloat(cell, 64)
				if err != nil {
					return fmt.Errorf("datasets: write parquet: column %s: %q, want a number", table.order[j], cell)
				}
				row[j] = parquet.DoubleValue(v)
			default:
				v, _ := strconv.ParseInt(cell, 10, 64) // checked above
				row[j] = parquet.Int64Value(v)
			}
			definition := 0
			if optional[j] && cell != "" {
				definition = 1
			}
			row[j] = row[j].Level(0, definition, j)
		}
		if _, err := out.WriteRows([]parquet.Row{row}); err != nil {
			return fmt.Errorf("datasets: write parquet: %w", err)
		}
	}
	if err := out.Close(); err != nil {
		return fmt.Errorf("datasets: write parquet: %w", err)
	}
	return nil
}

// orderedGroup keeps the order of its columns; a [parquet.Group] sorts them by name.
type orderedGroup struct {
	parquet.Group
	order []string
}

func (g orderedGroup) Fields() []parquet.Field {
	fields := g.Group.Fields()
	slices.SortFunc(fields, func(a, b parquet.Field) int { return slices.Index(g.order, a.Name()) - slices.Index(g.order, b.Name()) })
	return fields
}
