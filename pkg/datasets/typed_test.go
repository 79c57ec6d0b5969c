package datasets

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/compress/uncompressed"
	"github.com/parquet-go/parquet-go/format"
)

func parquetBytes[Row any](t *testing.T, rows []Row, options ...parquet.WriterOption) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := parquet.Write(&b, rows, options...); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func zipBytes(t *testing.T, parts map[string]string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for name, text := range parts {
		w, err := z.Create(name)
		if err == nil {
			_, err = io.WriteString(w, text)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// workbookBytes returns a workbook with one sheet. A cell is a number, XML if it begins with <, or else text.
func workbookBytes(t *testing.T, rows ...[]any) []byte {
	t.Helper()
	var sheet strings.Builder
	for _, row := range rows {
		sheet.WriteString("<row>")
		for _, cell := range row {
			switch text, is := cell.(string); {
			case !is:
				fmt.Fprintf(&sheet, "<c><v>%v</v></c>", cell)
			case strings.HasPrefix(text, "<"):
				sheet.WriteString(text)
			default:
				fmt.Fprintf(&sheet, `<c t="inlineStr"><is><t>%s</t></is></c>`, text)
			}
		}
		sheet.WriteString("</row>")
	}
	return zipBytes(t, map[string]string{
		"xl/workbook.xml":            `<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Type="t/worksheet" Target="1.xml"/></Relationships>`,
		"xl/1.xml":                   "<worksheet><sheetData>" + sheet.String() + "</sheetData></worksheet>",
	})
}

// fileCase is a file, the keys for it, and what is read: the columns, the rows and the classes, or a part of the error.
type fileCase struct {
	name string
	file []byte
	keys Config
	want string
	note string // a part of the notes
}

func located(t *testing.T, file []byte, cfg Config) Config {
	t.Helper()
	cfg.Path = filepath.Join(folder(t, map[string][]byte{"x": file}), "x")
	var err error
	if cfg.Dataset, err = KindOf(cfg.Path); err != nil {
		t.Fatal(err)
	}
	return cfg
}

func checkFiles(t *testing.T, cases []fileCase) {
	t.Helper()
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			d, err := Whole(located(t, tc.file, tc.keys), 1, "")
			if part, fails := strings.CutPrefix(tc.want, "error: "); fails || err != nil {
				if err == nil || !fails || !strings.Contains(err.Error(), part) {
					t.Fatalf("%v, want %s", err, tc.want)
				}
				return
			}
			got := fmt.Sprint(strings.Join(d.Columns, "|"), " ", d.Rows)
			if d.Labels != nil {
				got += fmt.Sprint(" ", d.Labels, d.ClassNames)
			}
			if got != tc.want || !strings.Contains(strings.Join(d.Notes, "; "), tc.note) {
				t.Errorf("%s with the notes %q, want %s with %q", got, d.Notes, tc.want, tc.note)
			}
		})
	}
}

type nullable struct {
	A *float64 `parquet:"a,optional"`
	B *float64 `parquet:"b,optional"`
}

var withNulls = []nullable{{}, {new(0.5), new(1.5)}, {}, {new(2.5), new(3.5)}, {}}

// Row i of a result belongs to row i of the file, also after rows without values.
func TestRowsOfNullsAreRows(t *testing.T) {
	for name, file := range map[string][]byte{
		"Parquet": parquetBytes(t, withNulls),
		"objects": []byte("{}\n{\"a\": 0.5, \"b\": 1.5}\n{\"a\": null, \"b\": null}\n{\"a\": 2.5, \"b\": 3.5}\n{}\n"),
		"lists":   []byte("[]\n[0.5, 1.5]\n[null, null]\n[2.5, 3.5]\n[]\n"),
	} {
		cfg := located(t, file, Config{})
		d, err := ToScore(cfg, 1, "", View{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if unfit := slices.Sorted(maps.Keys(d.Unfit)); d.N() != 5 || !slices.Equal(unfit, []int{0, 2, 4}) || !slices.Equal(d.Row(3), []float64{2.5, 3.5}) {
			t.Errorf("%s: rows %v, of which %v are unfit", name, d.Rows, unfit)
		}
		if _, err := Whole(cfg, 1, ""); err == nil || !strings.Contains(err.Error(), " 1, ") {
			t.Errorf("%s: %v, want a refusal that names row 1", name, err)
		}
		cfg.Missing = "drop"
		if d, err := Whole(cfg, 1, ""); err != nil || d.N() != 2 || !strings.Contains(strings.Join(d.Notes, " "), "3 rows of 5 left out") {
			t.Errorf("%s with missing: drop: %v, %v", name, d, err)
		}
	}
	d, err := ToScore(located(t, []byte("a,b\n0.5,1.5\n,\n2.5,3.5\n,\n"), Config{}), 1, "", View{})
	if err != nil || !slices.Equal(d.Notes, []string{"lines with only empty cells are left out, without a result: line 3, line 5"}) {
		t.Errorf("a text: %v, %v", d, err)
	}
}

// oldLZ4 marks pages as compressed by the deprecated codec.
type oldLZ4 struct{ uncompressed.Codec }

func (*oldLZ4) CompressionCodec() format.CompressionCodec { return format.Lz4 }

func TestParquetIsReadByItsTypes(t *testing.T) {
	type indexed struct {
		X       float64 `parquet:"x"`
		Patient float64 `parquet:"patient"`
		Level   int64   `parquet:"__index_level_1__"`
	}
	index := parquetBytes(t, []indexed{{0.5, 7.5, 0}, {1.5, 7.5, 0}}, parquet.KeyValueMetadata("pandas", `{"index_columns": ["patient", "__index_level_1__"]}`))
	ranged := parquetBytes(t, []indexed{{0.5, 7.5, 3}}, parquet.KeyValueMetadata("pandas", `{"index_columns": [{"kind": "range", "name": "x"}]}`))
	type tagged struct {
		Tag string  `parquet:"# tag"`
		Fat float64 `parquet:"% fat"`
	}
	type point struct {
		U float64 `parquet:"u"`
		V float64 `parquet:"v"`
	}
	type mapped struct {
		M map[string]float64   `parquet:"m"`
		P map[int32]point      `parquet:"p"`
		L map[string][]float64 `parquet:"l"`
		Z float64              `parquet:"z"`
	}
	points := map[int32]point{7: {3, 4}}
	maps := parquetBytes(t, []mapped{{map[string]float64{"y": 101}, points, nil, 0.5}, {map[string]float64{"x": 2, "y": 102}, points, map[string][]float64{"k": {1}}, 1.5}}, parquet.MaxRowsPerRowGroup(1))

	// The format makes the value of a key optional: a field of the type binary (0x18) is removed from the footer.
	valueless := parquetBytes(t, withNulls, parquet.KeyValueMetadata("key", "value"))
	valueless = bytes.Replace(valueless, []byte("key\x18\x05value"), []byte("key"), 1)
	length := valueless[len(valueless)-8:]
	binary.LittleEndian.PutUint32(length, binary.LittleEndian.Uint32(length)-7)

	checkFiles(t, []fileCase{
		{name: "the index of pandas", file: index, want: "x [0.5 1.5]", note: "the index of the table is left out: patient, index"},
		{name: "an index that is named", file: index, keys: Config{Columns: []string{"patient", "x"}}, want: "patient|x [7.5 0.5 7.5 1.5]"},
		{name: "a range is not stored", file: ranged, keys: Config{LeaveOut: []string{"index"}}, want: "x|patient [0.5 7.5]"},
		{name: "no comments", file: parquetBytes(t, []tagged{{"#f00", 0.5}, {"#0f0", 1.5}, {"#f00", 2.5}}), want: "% fat [0.5 1.5 2.5] [1 0 1] [#0f0 #f00]"},
		{name: "no totals", file: parquetBytes(t, []tagged{{"a", 1.5}, {"b", 2.5}, {"Total", 4}}), want: "% fat [1.5 2.5 4]"},
		{name: "maps by key", file: maps, keys: Config{Missing: "drop"}, want: "m.x|m.y|p.7.u|p.7.v|z [2 102 3 4 1.5]", note: "column l is left out"},
		{name: "a key that a row lacks", file: maps, keys: Config{LeaveOut: []string{"m.x", "p.*"}}, want: "m.y|z [101 0.5 102 1.5]"},
		{name: "the old LZ4", file: parquetBytes(t, withNulls, parquet.Compression(&oldLZ4{})), want: "error: unsupported Parquet compression LZ4,"},
		{name: "a key without a value", file: valueless, keys: Config{Missing: "drop"}, want: "a|b [0.5 1.5 2.5 3.5]"},
		{name: "truncated", file: index[:len(index)-9], want: "error: truncated"},
	})
	if d, err := ToScore(located(t, index, Config{}), 1, "", View{}); err != nil || !slices.Equal(d.Names, []string{"7.5, 0", "7.5, 0"}) {
		t.Errorf("%v, %v, want the index as the names of the rows", d, err)
	}
}

func TestJSONIsReadByItsTypes(t *testing.T) {
	lines := func(records ...string) []byte { return []byte(strings.Join(records, "\n")) }
	weights := lines(`{"w": "12 kg", "x": 0.5}`, `{"w": "13 kg", "x": 1.5}`)
	checkFiles(t, []fileCase{
		{name: "no comments", file: lines(`{"% fat": 0.5, "# of rooms": 3}`, `{"% fat": 1.5, "# of rooms": 3}`), want: "% fat|# of rooms [0.5 3 1.5 3]"},
		{name: "no units", file: lines(`{"x": "kg"}`, `{"x": 1.5}`, `{"x": 2.5}`, `{"x": 3.5}`), want: `error: record 1, key x: "kg", want a number`},
		{name: "no footer", file: lines(`{"x": 1.5, "y": 2}`, `{"x": "Source: us"}`), want: `error: record 2, key x: "Source: us", want a number`},
		{name: "no second header", file: lines(`{"x": 1.5}`, `{"x": "x"}`, `{"x": 2.5}`), want: `error: record 2, key x: "x", want a number`},
		{name: "no separators of thousands", file: lines(`{"x": 1.5}`, `{"x": "1,234"}`), want: `error: record 2, key x: "1,234", want a number`},
		{name: "None is a class", file: lines(`{"x": 0.5, "k": "None"}`, `{"x": 1.5, "k": "NA"}`, `{"x": 2.5, "k": "None"}`, `{"x": 3.5, "k": NaN}`), keys: Config{Missing: "drop"}, want: "x [0.5 1.5 2.5] [1 0 1] [NA None]"},
		{name: "codes are text", file: lines(`{"zip": "01", "x": 0.5}`, `{"zip": "1", "x": 1.5}`, `{"zip": "01", "x": 2.5}`), want: "x [0.5 1.5 2.5] [0 1 0] [01 1]"},
		{name: "a UUID is no date", file: lines(`{"u": "7ce-4b0-b19", "x": 0.5}`, `{"u": "8ea-4c7-fb1", "x": 1.5}`), want: "x [0.5 1.5]", note: "column u is text"},
		{name: "amounts are text", file: weights, want: "x [0.5 1.5]", note: "column w is text"},
		{name: "text that is asked for", file: weights, keys: Config{Columns: []string{"w"}}, want: "w [12 13]"},
		{name: "a comma in text beside numbers", file: lines(`{"s": "1,5", "x": 0.125}`, `{"s": "2,5", "x": 1.125}`), keys: Config{Columns: []string{"s", "x"}}, want: "s|x [1.5 0.125 2.5 1.125]"},
		{name: "numbers as text", file: lines(`{"x": "0.5"}`, `{"x": "1e3"}`), want: "x [0.5 1000]", note: "stored as text are read as numbers: x"},
		{name: "whole numbers are no names", file: lines(`[2, 4]`, `[3, 4]`, `[3, 5]`), want: "1|2 [2 4 3 4 3 5]"},
		{name: "text above numbers has the names", file: lines(`["2020", "2021"]`, `[0.5, 1.5]`), want: "2020|2021 [0.5 1.5]"},
	})
}

func TestWorkbooksAreReadByTheirTypes(t *testing.T) {
	type row = []any
	flag := func(result string) string { return `<c t="str"><f>IF(A2,"high","")</f>` + result + `</c>` }
	stray := slices.Repeat([]row{{0.5, 1.5}}, 300)
	checkFiles(t, []fileCase{
		{name: "an empty result", file: workbookBytes(t, row{"x", "flag"}, row{0.5, flag("<v/>")}, row{1.5, flag("<v>high</v>")}), want: "x [0.5 1.5]"},
		{name: "no result", file: workbookBytes(t, row{"x", "flag"}, row{0.5, flag("")}), want: "error: without its value"},
		{name: "no numeric result", file: workbookBytes(t, row{"x", "y"}, row{0.5, "<c><f>A2</f><v/></c>"}), want: "error: without its value"},
		{name: "empty cells keep their place", file: workbookBytes(t, row{"x", "gap", "y"}, row{0.5, "<c/>", 1.5}), keys: Config{LeaveOut: []string{"gap"}}, want: "x|y [0.5 1.5]"},
		{name: "a value far from the table", file: workbookBytes(t, append([]row{{"x", "y", `<c r="XFD1"><v>1</v></c>`}}, stray...)...), want: "error: cell XFD1 has a value"},
		{name: "no comments", file: workbookBytes(t, row{"# tag", "% fat"}, row{"#f00", 0.5}, row{"#0f0", 1.5}, row{"#f00", 2.5}), want: "% fat [0.5 1.5 2.5] [1 0 1] [#0f0 #f00]"},
		{name: "a single column", file: workbookBytes(t, row{"% fat"}, row{0.5}, row{1.5}), want: "% fat [0.5 1.5]"},
		{name: "titles and totals", file: workbookBytes(t, row{"# May"}, row{"name", "x"}, row{"a", 0.5}, row{"b", 1.5}, row{"Total", 2}), want: "x [0.5 1.5]"},
		{name: "a decimal comma is for text", file: workbookBytes(t, row{"s", "x"}, row{"1,5", 1.234}, row{"2,5", 0.5}), keys: Config{Decimal: "comma"}, want: "s|x [1.5 1.234 2.5 0.5]", note: "stored as text are read as numbers: s"},
		{name: "codes are text", file: workbookBytes(t, row{"zip", "x"}, row{"01234", 0.5}, row{"91234", 1.5}), want: "x [0.5 1.5]", note: "column zip is text"},
		{name: "text above numbers has the names", file: workbookBytes(t, row{"400.5", "410.5"}, row{0.5, 1.5}), want: "400.5|410.5 [0.5 1.5]"},
		{name: "names stay above their columns", file: workbookBytes(t, row{"name", "x"}, row{"a", 0.5, 1.5}, row{"b", 2.5, 3.5}), want: "x|3 [0.5 1.5 2.5 3.5]"},
		{name: "parts with other names", want: "x|y [0.5 1.5]", keys: Config{Columns: []string{"x", "y"}}, file: zipBytes(t, map[string]string{
			"_rels/.rels":   `<Relationships><Relationship Type="t/officeDocument" Target="book/main.xml"/></Relationships>`,
			"book/main.xml": `<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets></workbook>`,
			"book/_rels/main.xml.rels": `<Relationships><Relationship Id="a" Type="t/worksheet" Target="my%20sheet.xml"/>` +
				`<Relationship Id="b" Type="t/sharedStrings" Target="../Words.xml"/></Relationships>`,
			"words.xml":         `<sst><si><t>x</t></si><si><t>y</t></si></sst>`,
			"book/my sheet.xml": `<worksheet><sheetData><row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row><row><c><v>0.5</v></c><c><v>1.5</v></c></row></sheetData></worksheet>`,
		})},
	})
}

// An empty cell in the last column, which has only a style, does not widen the rows.
func TestEmptyCellsAtTheEndOfARowAreIgnored(t *testing.T) {
	file := workbookBytes(t, []any{"x", "y", `<c r="XFD1" s="1"/>`}, []any{0.5, 1.5})
	w, err := openWorkbook(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	rows, err := w.open("S")
	for _, want := range [][]string{{"x", "y"}, {"0.5", "1.5"}} {
		if cells, failed := rows.next(); errors.Join(err, failed) != nil || !slices.Equal(cells, want) {
			t.Fatalf("%d cells, %v, want %q", len(cells), errors.Join(err, failed), want)
		}
	}
}

func TestFlagsAndTypesOfTensors(t *testing.T) {
	text := func(s string) string { return "X" + string(rune(len(s))) + "\x00\x00\x00" + s }
	// tensor returns a file with a tensor [2, 1] that takes numbers 1 and 3 of a storage, whose length is n in its own units.
	tensor := func(version, storage string, n byte, more string, numbers any) []byte {
		raw, err := binary.Append(nil, binary.LittleEndian, numbers)
		if err != nil {
			t.Fatal(err)
		}
		return zipBytes(t, map[string]string{"t/data/0": string(raw), "t/data.pkl": "\x80\x02ctorch._utils\n_rebuild_tensor_" + version + "\n((" + text("storage") + "c" + storage + "\n" +
			text("0") + text("cpu") + "K" + string(rune(n)) + "tQK\x01K\x02K\x01\x86K\x02K\x01\x86\x89ccollections\nOrderedDict\n)R" + more + "tR."})
	}
	const untyped = "torch.storage\nUntypedStorage"
	flag := func(name string) string { return "}" + text(name) + "\x88s" }
	checkFiles(t, []fileCase{
		{name: "negated", file: tensor("v2", "torch\nFloatStorage", 4, flag("neg"), []float32{0, 1.5, 0, -2.5}), want: " [-1.5 2.5]"},
		{name: "another flag", file: tensor("v2", "torch\nFloatStorage", 4, flag("new"), []float32{0, 1.5, 0, -2.5}), want: `error: the unsupported flag "new"`},
		{name: "uint16", file: tensor("v3", untyped, 8, "ctorch\nuint16\n", []uint16{0, 300, 0, 65535}), want: " [300 65535]"},
		{name: "uint32", file: tensor("v3", untyped, 16, "ctorch\nuint32\n", []uint32{0, 70000, 0, 1}), want: " [70000 1]"},
		{name: "float8", file: tensor("v3", untyped, 4, "ctorch\nfloat8_e5m2\n", []uint8{0, 1, 2, 3}), want: "error: torch.float8_e5m2: save x.float()"},
	})
}
