package tables

import (
	"strings"
	"testing"
)

// What spreadsheets, R, pandas, instruments, statistical offices and databases write in addition to the numbers.
func TestHabitsOfPeopleAndPrograms(t *testing.T) {
	columns := Options{Columns: []string{"x", "y"}}
	for _, tc := range []struct {
		name, text string
		o          Options
		want       string
		notes      []string // a part of each, in their order
	}{
		// Rows that summarise others.
		{"a total below dates", "when,x,y\n2024-01-15,0.5,1.25\n2024-02-16,0.75,2.5\n2024-03-17,1.5,3.75\nTotal,2.75,7.5\n", columns, "x y | 0.5 1.25 | 0.75 2.5 | 1.5 3.75", []string{"line 5 (Total) sums up other rows"}},
		{"a total below identifiers", "id,x,y\n1,0.5,1.25\n2,0.75,2.5\n3,1.5,3.75\nTotal,2.75,7.5\n", Options{}, "x y | 0.5 1.25 | 0.75 2.5 | 1.5 3.75", []string{"line 5 (Total)", "column id"}},
		{"sums and means below names", "name,x,y\na,0.5,1.25\nb,0.75,2.5\nc,1.5,3.75\nd,2.25,4.5\nSum,5,12\nMean,1.25,3\n", Options{}, "x y | 0.5 1.25 | 0.75 2.5 | 1.5 3.75 | 2.25 4.5", []string{"column name is text", "lines 6 (Sum), 7 (Mean) sum up"}},
		{"subtotals as Excel writes them", "area,x\nnorth,1.5\nnorth,2.5\nnorth Total,4\nsouth,3.5\nsouth,5\nsouth Total,8.5\nGrand Total,12.5\n", Options{}, `x | 1.5 =0 | 2.5 =0 | 3.5 =1 | 5 =1 ["north" "south"]`, []string{"lines 4 (north Total), 7 (south Total), 8 (Grand Total)", "column area"}},
		{"the figures of describe", "name,x,y\na,1,2.5\nb,2,3.5\nc,6,4.5\ncount,3,3\nmean,3,3.5\nstd,2.65,1\nmin,1,2.5\n50%,2,3.5\nmax,6,4.5\n", Options{}, "x y | 1 2.5 | 2 3.5 | 6 4.5", []string{"column name", "5 (count), 6 (mean), 7 (std), 8 (min), 9 (50%), 10 (max)"}},
		{"a total with an empty cell", "id,x,y\n1,0.5,1.25\n2,0.75,2.5\nTotal,1.25,\n", Options{}, "x y | 0.5 1.25 | 0.75 2.5", []string{"line 4 (Total)", "column id"}},
		{"a person called Max", "name,x\nAnn,1.5\nMax,2.5\nEva,2.25\n", Options{}, "x | 1.5 | 2.5 | 2.25", []string{"column name is text", "line 3 (Max) is by its name"}},
		{"a business called Media", "sector,x,y\nEnergy,1.5,3\nMedia,2.5,9\nTech,7.25,1\n", Options{}, "x y | 1.5 3 | 2.5 9 | 7.25 1", []string{"column sector is text", "line 3 (Media) is by its name"}},

		{"classes called total and partial", "kind,x\ntotal,1.5\ntotal,2.5\npartial,3.5\ntotal,4.5\ntotal,1.25\n", Options{}, `x | 1.5 =1 | 2.5 =1 | 3.5 =0 | 4.5 =1 | 1.25 =1 ["partial" "total"]`, []string{"column kind is text"}},
		{"peaks that are marked", "t,x,remark\n0.5,1.5,\n1.5,9.5,max\n2.5,3.5,\n4.5,0.5,min\n5,1.25,\n", Options{Columns: []string{"t", "x"}}, "t x | 0.5 1.5 | 1.5 9.5 | 2.5 3.5 | 4.5 0.5 | 5 1.25", []string{"lines 3 (max), 5 (min) are each by"}},
		{"totals in a column of numbers, several times", "id,x\n1,1.5\n2,2.5\nSubtotal,4\n3,1.5\n4,3.5\nSubtotal,5\nTotal,9\n", Options{}, "x | 1.5 | 2.5 | 1.5 | 3.5", []string{"lines 4 (Subtotal), 7 (Subtotal), 8 (Total)", "column id"}},

		// Lines below the names, and several lines of names.
		{"units, one of them 1", "length,n\ncm,1\n5.1,3.5\n4.9,3.0\n", Options{}, "length n | 5.1 3.5 | 4.9 3", []string{"line 2 below the names"}},
		{"units of a column that is left out", "length,n\ncm,1\n5.1,3.5\n4.9,3.0\n", Options{Columns: []string{"n"}}, "n | 3.5 | 3", []string{"line 2 below the names"}},
		{"units in brackets", "t,v\n(s),(m/s)\n5.1,3.5\n4.9,3.0\n", Options{}, "t v | 5.1 3.5 | 4.9 3", []string{"line 2 below the names"}},
		{"two lines of names", "A,A,B,B\nx,y,x,y\n1,2,3,4\n5,6,7,8\n", Options{}, "A x A y B x B y | 1 2 3 4 | 5 6 7 8", []string{"lines 1 to 2 name the columns together"}},
		{"groups that are named once", "A,,B,\nx,y,x,y\n1,2,3,4.5\n5,6,7,8\n", Options{}, "A x A y B x B y | 1 2 3 4.5 | 5 6 7 8", []string{"lines 1 to 2"}},
		{"pandas' columns of two levels", ",A,A,B\n,x,y,x\nid,,,\n0,1,2,3.5\n1,5,6,7.5\n", Options{}, "A x A y B x | 1 2 3.5 | 5 6 7.5", []string{"lines 1 to 2", "column id"}},
		{"questions below their codes", "Q1,Q2\nHow long?,How often?\n1.5,2\n2.5,3\n", Options{Header: new(true)}, "Q1 Q2 | 1.5 2 | 2.5 3", []string{"line 2 below the names"}},
		{"one name twice", "x,x\n1.5,2\n2.5,3\n", Options{}, "x x.1 | 1.5 2 | 2.5 3", []string{"two columns are called x"}},
		{"files that were joined", "x,y\n1.5,2\nx,y\n2.5,3\n", Options{}, "x y | 1.5 2 | 2.5 3", []string{"line 3 has the names of the columns again"}},

		{"a title of two words above two columns", "Sensor data\n1.5 2\n2.5 3\n", Options{}, "1 2 | 1.5 2 | 2.5 3", []string{`line 1 above the rows is left out: "Sensor data"; data.header: true`}},
		{"a title and an empty line", "Two moons\n\n1.5 2\n2.5 3\n", Options{}, "1 2 | 1.5 2 | 2.5 3", []string{"line 1 above the rows is left out"}},
		{"names that may be a title", "Time pressure\n1.5 2\n2.5 3\n", Options{}, "Time pressure | 1.5 2 | 2.5 3", []string{"line 1 names the columns: Time, pressure; data.header: false"}},
		{"a title that the experiment takes for names", "Sensor data\n1.5 2\n2.5 3\n", Options{Columns: []string{"data"}}, "data | 2 | 3", nil},
		{"names between spaces", "x y\n1.5 2\n2.5 3\n", Options{}, "x y | 1.5 2 | 2.5 3", nil},
		{"flags at some rows", "t,v,flag\n0.5,12.5,\n1.5,13.5,M\n2.5,13.25,\n4.5,11.5,E\n", Options{}, "t v | 0.5 12.5 | 1.5 13.5 | 2.5 13.25 | 4.5 11.5", []string{"column flag is text, with empty cells: left out"}},
		{"flags and rows without a value", "t,v,flag\n0.5,12.5,\n1.5,,M\n2.5,13.25,\n4.5,11.5,\n", Options{Missing: "drop"}, "t v | 0.5 12.5 | 2.5 13.25 | 4.5 11.5", []string{"column flag is text, with empty cells", "1 row of 4"}},
		{"dashes for units", "x,y,kind\n-,-,\n1.5,2,a\n2.5,3,b\n", Options{}, "x y | 1.5 2 | 2.5 3", []string{"line 2 below the names", "column kind"}},
		{"a source in a comment", "# Source: WHO\n1.5 2\n2.5 3\n", Options{}, "1 2 | 1.5 2 | 2.5 3", []string{"no header", "comments are left out: line 1"}},

		{"what the World Bank says above its tables", "\"Data Source\",\"WDI\",\n\n\"Last Updated\",\"2024-01-15\",\n\n\"Country\",\"Code\",\"1960\",\"1961\",\nAruba,ABW,54608,55811,\nAngola,AGO,5357195,5441333,\n", Options{}, "1960 1961 | 54608 55811 | 5.357195e+06 5.441333e+06", []string{"line 1 above", "line 3 above", "columns Country, Code"}},
		{"what an oscilloscope says above its samples", "Model,2002A\nFirmware,2.35\nTime,A,B\ns,V,V\n-0.5,0.12,1.5\n0.5,0.14,1.25\n", Options{}, "Time A B | -0.5 0.12 1.5 | 0.5 0.14 1.25", []string{"line 1 above", "line 2 above", "line 4 below"}},
		{"a buoy's two lines of comments", "#YY WDIR WSPD\n#yr m/s m/s\n1.5 210 5.5\n2.5 220 6.5\n", Options{}, "YY WDIR WSPD | 1.5 210 5.5 | 2.5 220 6.5", []string{"comments are left out: line 2"}},
		{"what MySQL prints", "+----+------+\n| id | x    |\n+----+------+\n|  1 | 0.25 |\n|  2 | 0.50 |\n+----+------+\n2 rows in set\n", Options{}, "x | 0.25 | 0.5", []string{"comments are left out: line 1, line 3, line 6", "line 7 below", "column id"}},
		{"what pandas prints of groups", "         mean   std\nkind               \nsetosa  5.006  0.35\nvirgin  6.588  0.63\n", Options{}, "mean std | 5.006 0.35 | 6.588 0.63", []string{"names of the rows"}},

		// Identifiers.
		{"identifiers from 1461 on", "Id,x,y\n1461,0.25,1.5\n1462,0.5,2.5\n1463,0.75,3.5\n", Options{}, "x y | 0.25 1.5 | 0.5 2.5 | 0.75 3.5", []string{"column Id"}},
		{"R's row names of a part", "\"x\",\"y\"\n\"85\",0.25,1.5\n\"86\",0.5,2.5\n", Options{}, "x y | 0.25 1.5 | 0.5 2.5", []string{"row numbers are left out"}},
		{"R's names of genes without quotes", "a\tb\nTP53\t0.25\t1.5\nBRCA1\t0.5\t2.5\n", Options{}, "a b | 0.25 1.5 | 0.5 2.5", []string{"names of the rows are left out"}},
		{"identifiers with letters", "sample_id,x\n12B,0.25\n13,0.5\n", Options{}, "x | 0.25 | 0.5", []string{"identify rows are left out: sample_id"}},
		{"a gas that is called NO", "NO,x\n7,0.25\n3,0.5\n12,0.75\n", Options{}, "NO x | 7 0.25 | 3 0.5 | 12 0.75", nil},

		// Comments of the usual kinds.
		{"MATLAB's comments", "% it's \"raw\n%\nx,y\n1,2.5\n% end\n3,4.5\n", Options{}, "x y | 1 2.5 | 3 4.5", []string{"comments are left out: line 1, line 2, line 5"}},
		{"comments after exclamation marks", "!GEO\nx\ty\n1\t2.5\n!end\n", Options{}, "x y | 1 2.5", []string{"comments are left out: line 1, line 4"}},
		{"comments after semicolons", "; made by hand\n1.5,2.5\n3.5,4.5\n", Options{}, "1 2 | 1.5 2.5 | 3.5 4.5", []string{"no header", "comments are left out: line 1"}},
		{"comments of C", "// a, b, c\nx,y\n1,2.5\n", Options{}, "x y | 1 2.5", []string{"comments are left out: line 1"}},
		{"names in a comment", "% x y\n1 2.5\n3 4.5\n", Options{}, "x y | 1 2.5 | 3 4.5", nil},
		{"Weka's tables", "% about\n@relation r\n@attribute 'petal length' numeric\n@attribute kind {a,b}\n@data\n1,a\n2.5,a\n3,b\n4,b\n", Options{}, `petal length | 1 =0 | 2.5 =0 | 3 =1 | 4 =1 ["a" "b"]`, []string{"comments are left out: 4 lines", "column kind"}},

		// Numbers.
		{"money with decimal commas", "a;b\n1.234,50 €;0,5\n2.000,00 €;0,6\n", Options{}, "a b | 1234.5 0.5 | 2000 0.6", []string{"unit with each number (€)", "thousands"}},
		{"Excel's numbers as text", "x,y\n=\"1\",2\n=\"3\",4\n", Options{}, "x y | 1 2 | 3 4", nil},
		{"the same within quotes", "x,y\n\"=\"\"1\"\"\",2\n\"=\"\"3\"\"\",4\n", Options{}, "x y | 1 2 | 3 4", nil},
		{"per cent", "x,y\n45%,1\n50%,2\n", Options{}, "x y | 45 1 | 50 2", []string{"(%)"}},
		{"true and false", "x,on\n1,True\n2,False\n", Options{}, "x on | 1 1 | 2 0", []string{"true and false are read as 1 and 0: on"}},
		{"Eurostat's missing values", "x,y\n1,:\n2,3\n4,..\n", Options{Missing: "drop"}, "x y | 2 3", []string{"2 rows of 3"}},

		// Marks for missing values.
		{"a mark that is named", "x,y\n1,-200\n2,3\n4,n.b.\n5,6\n", Options{Missing: "drop", MissingValues: []string{"-200", "n.b."}}, "x y | 2 3 | 5 6", []string{"2 rows of 4"}},
		{"a mark of another precision", "x,y\n1,9.96921e+36\n2,3\n4,9.969209968386869e36\n5,6\n", Options{Missing: "drop", MissingValues: []string{"9.96921e+36"}}, "x y | 2 3 | 5 6", []string{"2 rows of 4"}},
		{"marks that nobody named", "CO,T\n2.6,13.6\n2,13.3\n-200,11.9\n2.2,-200\n2.2,11.2\n1.6,11.2\n", Options{}, "CO T | 2.6 13.6 | 2 13.3 | -200 11.9 | 2.2 -200 | 2.2 11.2 | 1.6 11.2", []string{"data.missing_values: [-200] and data.missing: drop leave out 2 rows of 6"}},
		{"a station that was off", "x,y\n1.5,-999\n2,3\n4,7\n5,6\n", Options{}, "x y | 1.5 -999 | 2 3 | 4 7 | 5 6", []string{"data.missing_values: [-999]"}},
		{"NetCDF's fill value", "x,y\n1.5,9.96921e+36\n2,3\n4,7\n5,6\n", Options{}, "x y | 1.5 9.96921e+36 | 2 3 | 4 7 | 5 6", []string{"data.missing_values: [9.96921e+36]"}},
		{"rain without a gauge", "x,y\n1.5,-99.9\n2,300\n4,7\n5,0\n", Options{}, "x y | 1.5 -99.9 | 2 300 | 4 7 | 5 0", []string{"[-99.9]"}},

		// Columns that are left out.
		{"a column that is left out", "when,x,y\n2024-01-15,1,2.5\n2024-01-16,3,4.5\n", Options{LeaveOut: []string{"when"}}, "x y | 1 2.5 | 3 4.5", nil},
		{"columns by a pattern", "s_1,s_2,x,y\na-1,2-3,1,2.5\n3/4,5,3,4.5\n", Options{LeaveOut: []string{"S_*"}}, "x y | 1 2.5 | 3 4.5", nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := Read(strings.NewReader(tc.text), "x.csv", int64(len(tc.text)), tc.o)
			if err != nil {
				t.Fatal(err)
			}
			if summary(got) != tc.want {
				t.Errorf("got  %s\nwant %s", summary(got), tc.want)
			}
			if len(got.Notes) != len(tc.notes) {
				t.Fatalf("notes %q, want %q", got.Notes, tc.notes)
			}
			for i, want := range tc.notes {
				if !strings.Contains(got.Notes[i], want) {
					t.Errorf("note %q, want %q in it", got.Notes[i], want)
				}
			}
		})
	}
}
