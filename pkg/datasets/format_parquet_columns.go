package datasets

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/deprecated"
	"github.com/parquet-go/parquet-go/format"
)

// parquetColumn is a leaf of a file's schema. A list has several cells in a row of the table, and a map has one for each of its keys.
type parquetColumn struct {
	name    string
	width   int // number of cells; 0 for the keys of a map, and for what is left out
	list    bool
	index   bool // part of the index of pandas
	number  bool // the values are numbers
	text    func(parquet.Value) string
	value   func(*parquet.Value) float64 // see [parquetValue]; nil unless number is set
	first   int                          // its first cell in a row
	isPlain bool                         // it has a number of fixed size, or a null, in each row

	of    *parquetMap // for the values of a map; else nil
	field string      // if these values are groups, the rest of the name, such as .x
}

// parquetMap has the keys of a column of maps.
type parquetMap struct {
	column int      // the leaf with the keys
	keys   []string // of all rows, sorted
}

// maxMapKeys is the largest number of different keys that become columns.
const maxMapKeys = 4096

// parquetSchema says how the leaves of a file become the columns of a table.
type parquetSchema struct {
	columns []parquetColumn
	notes   []string

	elements []format.SchemaElement // those that add has not yet visited, in depth-first order
}

// readSchema lists the leaves of a file. It reads the keys of maps from all rows.
func readSchema(file *parquet.File) (*parquetSchema, error) {
	s, index := &parquetSchema{elements: file.Metadata().Schema[1:]}, pandasIndex(file)
	for _, c := range file.Root().Columns() {
		from := len(s.columns)
		if err := s.add(c); err != nil {
			return nil, err
		}
		for i := from; i < len(s.columns); i++ {
			s.columns[i].index = slices.Contains(index, any(c.Name()))
		}
	}
	return s, nil
}

// pandasIndex returns index_columns of the metadata that pandas writes: the name of each column that has a level of the index, or an
// object for a RangeIndex, which is not stored.
func pandasIndex(file *parquet.File) []any {
	var about struct {
		Index []any `json:"index_columns"`
	}
	if text, ok := file.Lookup("pandas"); ok {
		_ = json.NewDecoder(&plainJSON{text: bufio.NewReader(strings.NewReader(text))}).Decode(&about) // other metadata name no index
	}
	return about.Index
}

// add lists the leaves below a node. A column of lists has the name of the lists, not of their elements.
func (s *parquetSchema) add(c *parquet.Column) error {
	e := s.elements[0]
	s.elements = s.elements[1:]
	if !c.Leaf() {
		from := len(s.columns)
		for _, child := range c.Columns() {
			if err := s.add(child); err != nil {
				return err
			}
		}
		// Old writers mark a map by MAP_KEY_VALUE, which others put on the repeated group within it.
		_, isMap := e.LogicalType.Value.(*format.MapType)
		if old := e.ConvertedType; isMap || old.Valid && (old.V == deprecated.Map || old.V == deprecated.MapKeyValue && !c.Repeated()) {
			return s.addMap(c, from)
		}
		return nil
	}
	path := slices.Clone(c.Path())
	for len(path) > 1 && c.MaxRepetitionLevel() > 0 && slices.Contains([]string{"list", "element", "item", "array", "bag", "array_element"}, path[len(path)-1]) {
		path = path[:len(path)-1]
	}
	leaf := parquetColumn{name: strings.Join(path, "."), list: c.MaxRepetitionLevel() > 0, width: 1, number: isParquetNumber(c.Type()), text: parquetText(c.Type())}
	if leaf.number {
		leaf.value = parquetValue(c.Type())
		leaf.isPlain = !leaf.list && c.Type().Kind() != parquet.ByteArray && c.Type().Kind() != parquet.FixedLenByteArray
	}
	if strings.HasPrefix(leaf.name, "__index_level_") { // pandas uses this name for an unnamed index
		leaf.name = "index"
	}
	if _, is := e.LogicalType.Value.(*format.Float16Type); is { // the library does not know this type, and returns bytes
		leaf.number, leaf.text, leaf.value = true, halfText, halfValue
	}
	s.columns = append(s.columns, leaf)
	return nil
}

// addMap turns the leaves of a map, which begin at from, into one column for each key. The order of the entries in a row means nothing.
func (s *parquetSchema) addMap(c *parquet.Column, from int) error {
	name, leaves := strings.Join(c.Path(), "."), s.columns[from:]
	for i := range leaves {
		leaves[i].width, leaves[i].list, leaves[i].of = 0, false, nil
	}
	leaveOut := func(why string) error {
		s.notes = append(s.notes, fmt.Sprintf("column %s is left out: %s", name, why))
		return nil
	}
	var entry []*parquet.Column // the key and the value
	if len(c.Columns()) == 1 {
		entry = c.Columns()[0].Columns()
	}
	if len(entry) != 2 || !entry[0].Leaf() {
		return leaveOut("a map without values, or with groups as keys")
	}
	values := leavesOf(entry[1])
	if slices.ContainsFunc(values, func(v *parquet.Column) bool { return v.MaxRepetitionLevel() != 1 }) {
		return leaveOut("maps that contain lists or maps, or are within them, are not supported")
	}
	keys, err := differentValues(entry[0], leaves[0].text)
	switch {
	case err != nil:
		return fmt.Errorf("the keys of column %s: %w", name, err)
	case len(keys) == 0:
		return leaveOut("all its maps are empty")
	case len(keys) > maxMapKeys:
		return leaveOut(fmt.Sprintf("its maps have more than %d different keys", maxMapKeys))
	}
	m := &parquetMap{column: from, keys: keys}
	for i, v := range values {
		leaf := &leaves[1+i]
		leaf.name, leaf.width, leaf.of = name, len(keys), m
		for _, part := range v.Path()[len(entry[1].Path()):] {
			leaf.field += "." + part
		}
	}
	return nil
}

func leavesOf(c *parquet.Column) (leaves []*parquet.Column) {
	if c.Leaf() {
		return []*parquet.Column{c}
	}
	for _, child := range c.Columns() {
		leaves = append(leaves, leavesOf(child)...)
	}
	return leaves
}

// differentValues returns the values of a leaf as text, sorted. It stops when there are more than maxMapKeys.
func differentValues(c *parquet.Column, text func(parquet.Value) string) ([]string, error) {
	pages := c.Pages()
	defer pages.Close()
	seen, batch := map[string]bool{}, make([]parquet.Value, 256)
	for len(seen) <= maxMapKeys {
		page, err := pages.ReadPage()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		for values := page.Values(); err == nil; {
			var n int
			n, err = values.ReadValues(batch)
			for _, v := range batch[:n] {
				if !v.IsNull() {
					seen[text(v)] = true
				}
			}
		}
		parquet.Release(page)
		if err != io.EOF {
			return nil, err
		}
	}
	return slices.Sorted(maps.Keys(seen)), nil
}

// names returns the names of the cells of a column.
func (c parquetColumn) names() []string {
	names := make([]string, c.width)
	for k := range names {
		switch {
		case c.of != nil:
			names[k] = c.name + "." + c.of.keys[k] + c.field
		case c.list:
			names[k] = c.name + "." + strconv.Itoa(k)
		default:
			names[k] = c.name
		}
	}
	return names
}

// isParquetNumber reports whether the values of a type are numbers. Dates and times are stored as numbers too, but are none.
func isParquetNumber(t parquet.Type) bool {
	if l := t.LogicalType(); l != nil {
		switch l.Value.(type) {
		case *format.DecimalType:
			return true
		case *format.DateType, *format.TimestampType, *format.TimeType:
			return false
		}
	}
	return slices.Contains([]parquet.Kind{parquet.Int32, parquet.Int64, parquet.Float, parquet.Double}, t.Kind())
}

func halfText(v parquet.Value) string {
	if raw := v.ByteArray(); len(raw) == 2 {
		return strconv.FormatFloat(half(binary.LittleEndian.Uint16(raw)), 'g', -1, 64)
	}
	return ""
}

// parquetText returns the function that writes values of a type as tables in text have them.
func parquetText(t parquet.Type) func(parquet.Value) string {
	var logical format.LogicalTypeValue
	if l := t.LogicalType(); l != nil {
		logical = l.Value
	}
	switch l := logical.(type) {
	case *format.IntType:
		if !l.IsSigned {
			return func(v parquet.Value) string {
				if v.Kind() == parquet.Int32 {
					return strconv.FormatUint(uint64(v.Uint32()), 10)
				}
				return strconv.FormatUint(v.Uint64(), 10)
			}
		}
	case *format.DateType:
		return func(v parquet.Value) string { return time.Unix(int64(v.Int32())*86400, 0).UTC().Format(time.DateOnly) }
	case *format.TimestampType:
		return func(v parquet.Value) string {
			step := int64(l.Unit.Value.Duration())
			perSecond := int64(time.Second) / step
			n := v.Int64()
			return time.Unix(n/perSecond, n%perSecond*step).UTC().Format("2006-01-02 15:04:05.999999999")
		}
	case *format.TimeType:
		return func(v parquet.Value) string {
			n := int64(v.Int32())
			if v.Kind() == parquet.Int64 {
				n = v.Int64()
			}
			return time.Unix(0, n*int64(l.Unit.Value.Duration())).UTC().Format("15:04:05.999999999")
		}
	case *format.DecimalType:
		return func(v parquet.Value) string { return decimalText(v, int(l.Scale)) }
	}
	return func(v parquet.Value) string {
		switch v.Kind() {
		case parquet.Float:
			return strconv.FormatFloat(float64(v.Float()), 'g', -1, 32)
		case parquet.Double:
			return strconv.FormatFloat(v.Double(), 'g', -1, 64)
		case parquet.Int96: // nanoseconds of the day, then the Julian day
			i := v.Int96()
			day, nanos := int64(i[2])-2440588, int64(i[1])<<32|int64(i[0])
			return time.Unix(day*86400, nanos).UTC().Format("2006-01-02 15:04:05.999999999")
		case parquet.ByteArray, parquet.FixedLenByteArray:
			if raw := v.ByteArray(); !utf8.Valid(raw) {
				return fmt.Sprintf("(%d bytes)", len(raw))
			}
		}
		return v.String()
	}
}

// decimalText writes a whole number with some of its digits after the point.
func decimalText(v parquet.Value, scale int) string {
	n := new(big.Int)
	switch v.Kind() {
	case parquet.Int32:
		n.SetInt64(int64(v.Int32()))
	case parquet.Int64:
		n.SetInt64(v.Int64())
	default: // big-endian, in two's complement
		raw := v.ByteArray()
		if n.SetBytes(raw); len(raw) > 0 && raw[0] >= 0x80 {
			n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(8*len(raw))))
		}
	}
	if scale < 0 || scale > 100 {
		return fmt.Sprintf("%de%d", n, -scale)
	}
	return new(big.Rat).SetFrac(n, new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(scale)), nil)).FloatString(scale)
}
