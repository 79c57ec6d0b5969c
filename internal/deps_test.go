package internal_test

import (
	"cmp"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

const (
	module = "github.com/kelvin-ebm/kelvin/"
	root   = "kelvin" // the package in the module's own folder
)

// doors start work for a Go program.
var doors = []string{root, "pkg/cluster", "pkg/runs", "pkg/evaluation", "pkg/experiment"}

// floors, from the top: a package imports only from its own floor and from those below it. The parts are the rest of pkg.
var floors = []string{
	"cmd", "internal/cli",
	"doors",
	"internal/cluster", "internal/runs", "internal/coordinator", "internal/replica", "internal/training", "internal/evaluate",
	"internal/model", "internal/sampling", "internal/recipes", "internal/experiment", "internal/engine", "internal/energy", "internal/fit",
	"parts",
	"internal/data", "internal/compute", "internal/support",
}

// findFloor returns the index of a package's floor, or -1.
func findFloor(name string) int {
	switch {
	case slices.Contains(doors, name):
		name = "doors"
	case within(name, "pkg"):
		name = "parts"
	}
	return slices.IndexFunc(floors, func(floor string) bool { return within(name, floor) })
}

// within reports whether a package is in one of the folders.
func within(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return name == folder || strings.HasPrefix(name, folder+"/") })
}

// only says which folders alone may import a library, or a reader of other programs' files.
var only = map[string][]string{
	"github.com/gomlx/gomlx/core/graph": {
		root, "internal/model/exporter", "internal/model/mdnfit", "internal/sampling", "internal/engine", "internal/energy", "internal/fit/imagefit",
		"internal/fit/students", "pkg/backend", "pkg/integrators", "pkg/interpolants", "pkg/losses", "pkg/models", "pkg/samplers", "internal/compute",
	},
	"github.com/gomlx/compute":         {"internal/model/exporter", "pkg/backend", "internal/compute"},
	"github.com/gomlx/go-xla":          {"pkg/backend"},
	"github.com/spf13/cobra":           {"cmd", "internal/cli"},
	"github.com/goccy/go-yaml":         {"internal/cli", "internal/recipes", "internal/experiment"},
	"github.com/parquet-go/parquet-go": {"pkg/datasets", "pkg/runlog"},
	"gonum.org/v1/plot":                {"pkg/plots"},
	"github.com/vbauerster/mpb":        {"internal/training/display", "internal/support/notice"},
	"github.com/nats-io":               {"internal/replica/transport"},
	"github.com/hashicorp":             {"internal/coordinator/consensus"},
	"github.com/coreos/go-oidc":        {"internal/coordinator/people"},
	"github.com/go-jose":               {"internal/coordinator/people"},
	"github.com/prometheus":            {"internal/coordinator/server"},
	"k8s.io/client-go":                 {"internal/cluster/kube"},
	"golang.org/x/text":                {"internal/support/usertext"},
	"internal/compute/imported":        {"internal/model", "internal/recipes/measure", "internal/experiment", "internal/energy/probes", "internal/energy/terms", "pkg/models"},
	"internal/data/tables":             {"pkg/datasets"},
}

// forAll are the packages of these libraries that any package may import.
var forAll = []string{"github.com/gomlx/compute/dtypes", "github.com/gomlx/compute/shapes"}

// never has imports that the floors would allow, but that would mix separate jobs: exploring does not know losses, cuts need no device,
// the engine compiles no file format, the sampler of fixed energies draws and prints nothing, and only reports draw models.
var never = map[string][]string{
	"internal/model":          {"pkg/plots"},
	"internal/evaluate":       {"pkg/plots", "internal/evaluate/dashboard"},
	"internal/engine/explore": {"pkg/losses", "pkg/checkpoint"},
	"internal/sampling":       {"pkg/plots", "pkg/runlog"},
	"internal/engine/cuts":    {"pkg/backend", "pkg/samplers", "pkg/losses", "pkg/datasets"},
	"pkg/samplers":            {"pkg/datasets"},
	"internal/engine":         {"pkg/datasets"},
}

// pure packages import no library but the standard one, golang.org/x/sys/cpu and gonum.
var pure = []string{
	"internal/engine/ladder", "internal/engine/averaging", "internal/fit/baseline", "internal/fit/em", "pkg/tempering", "pkg/buffer", "pkg/diagnostics",
	"pkg/schedules", "pkg/states", "pkg/kinds", "internal/compute/mixing", "internal/support/rng", "internal/support/certs",
}

// listImports returns the imports of each package of the product, without those of its tests. Kelvin's own paths are relative to the module.
func listImports(t *testing.T) map[string][]string {
	testinputs.Files(t, "cmd", "pkg", "internal")
	cmd := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, ".", "./cmd/...", "./pkg/...", "./internal/...")
	cmd.Dir = testfiles.Root()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	imports := map[string][]string{}
	for line := range strings.Lines(string(out)) {
		names := strings.Fields(line)
		for i, name := range names {
			names[i] = cmp.Or(strings.TrimSuffix(strings.TrimPrefix(name+"/", module), "/"), root)
		}
		if names[0] != "internal" && !within(names[0], "internal/testing") {
			imports[names[0]] = names[1:]
		}
	}
	return imports
}

func TestImportsRunDownwards(t *testing.T) {
	all := listImports(t)
	for name, imports := range all {
		here := findFloor(name)
		if here < 0 {
			t.Errorf("%s is on no floor, want it in the folder of its subject", name)
		}
		for _, other := range imports {
			if there := findFloor(other); all[other] != nil && there < here {
				t.Errorf("%s imports %s, which is on a floor above it", name, other)
			}
			if within(other, "internal/testing") {
				t.Errorf("%s imports %s, which is for tests", name, other)
			}
			if slices.Contains(never[name], other) || name == "internal/experiment" && within(other, "internal/energy", "internal/fit") {
				t.Errorf("%s imports %s, which it is to do without", name, other)
			}
		}
	}
	for _, name := range slices.Concat(doors, pure, slices.Collect(maps.Keys(never))) {
		if all[name] == nil {
			t.Errorf("this test has a rule for %s, which is no package", name)
		}
	}
}

func TestLibrariesAreImportedInTheirPlaces(t *testing.T) {
	for name, imports := range listImports(t) {
		for _, other := range imports {
			for library, users := range only {
				if within(other, library) && !within(other, forAll...) && !within(name, users...) {
					t.Errorf("%s imports %s, which belongs to %s alone", name, other, strings.Join(users, ", "))
				}
			}
			host, _, _ := strings.Cut(other, "/")
			if slices.Contains(pure, name) && path.Ext(host) != "" && !within(other, "gonum.org/v1/gonum", "golang.org/x/sys/cpu") {
				t.Errorf("%s imports %s: it may use the standard library and gonum only", name, other)
			}
		}
	}
}

// TestIndirectImports checks what a package must not reach through other packages either.
func TestIndirectImports(t *testing.T) {
	testinputs.Files(t, "pkg", "internal")
	servers := []string{"github.com/nats-io", "github.com/hashicorp", "net/http/pprof"}
	for name, forbidden := range map[string][]string{
		"internal/engine":     {module + "pkg/datasets", "github.com/parquet-go"},
		"pkg/evaluation":      servers,
		"pkg/coordinator/api": servers,
	} {
		out, err := exec.Command("go", "list", "-deps", module+name).Output()
		if err != nil {
			t.Fatalf("go list: %v", err)
		}
		for dependency := range strings.FieldsSeq(string(out)) {
			if within(dependency, forbidden...) {
				t.Errorf("%s depends on %s", name, dependency)
			}
		}
	}
}

func TestTheMapHasTheFloorsInOrderAndEveryPublicPackage(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(testfiles.Root(), "pkg", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	rest := string(text)
	for _, floor := range floors {
		var found bool
		if _, rest, found = strings.Cut(rest, "\n| `"+floor+"` |"); !found {
			t.Fatalf("pkg/README.md lacks the floor %s, or has it in another place", floor)
		}
	}
	for name := range listImports(t) {
		if short, is := strings.CutPrefix(name, "pkg/"); is && !strings.Contains(string(text), "`"+short+"`") {
			t.Errorf("pkg/README.md lacks `%s`", short)
		}
	}
}
