package console

import (
	"strings"
	"testing"
)

const document = `{"name":"moons","version":9007199254740993,"items":[{"a":1,"b":["x","y"]},{"a":2.5,"b":[]}],"odd key":{"t":true,"n":null}}`

func TestJSONPath(t *testing.T) {
	for _, tc := range []struct{ template, want string }{
		{"{.name}", "moons"},
		{".name", "moons"},
		{"$.items[*].a", "1 2.5"},
		{"{.items[-1].a}", "2.5"},
		{"{.items[*].b[*]}", "x y"},
		{"{.items[0].b}", `["x","y"]`},
		{"{['odd key'].t} {.['odd key']['n']}", "true null"},
		{`{.name}\t{.version}\n`, "moons\t9007199254740993\n"},
		{"{.items[1].b[*]}", ""},
		{"{.}", `{"items":[{"a":1,"b":["x","y"]},{"a":2.5,"b":[]}],"name":"moons","odd key":{"n":null,"t":true},"version":9007199254740993}`},
	} {
		path, err := parseJSONPath(tc.template)
		if err != nil {
			t.Errorf("%s: %v", tc.template, err)
			continue
		}
		if got, err := path.render([]byte(document)); err != nil || got != tc.want {
			t.Errorf("%s: %q, %v, want %q", tc.template, got, err, tc.want)
		}
	}
	for template, want := range map[string]string{
		"": "no path", "{.name": "a { without a }", ".name}": "a } without a {", "{.items[}": "a [ without a ]", "{.items[x]}": "[x], want a number",
		"{name}": "want a dot or a bracket", "{.a..b}": "want a name after the dot", "{.items[?(@.a)]}": "want a number", "{range .items}": "want a dot",
	} {
		if _, err := parseJSONPath(template); err == nil || ExitCode(err) != ExitUsage || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", template, err, want)
		}
	}
	for template, want := range map[string]string{".nmae": `no "nmae" in it`, ".items[2]": "no [2] in a list of 2", ".name[*]": "[*] of what is no list", ".items.a": `no "a" in it`} {
		path, err := parseJSONPath(template)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := path.render([]byte(document)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", template, err, want)
		}
	}
}

func FuzzJSONPath(f *testing.F) {
	for _, seed := range []string{"{.items[*].a}", "{['x']}", "{.a}b{.c[-1]}", "}{"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, template string) {
		if path, err := parseJSONPath(template); err == nil {
			_, _ = path.render([]byte(document)) // must not panic
		}
	})
}
