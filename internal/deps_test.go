package internal_test

import (
	"encoding/json"
	"go/parser"
	"go/token"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
)

const module = "github.com/kelvin-ebm/kelvin/"

type listed struct {
	ImportPath   string
	Imports      []string
	Dir          string
	GoFiles      []string
	CgoFiles     []string
	IgnoredFiles []string `json:"IgnoredGoFiles"` // of other systems
}

// layers, from the top: a package imports only packages of layers below its own.
var layers = [][]string{
	{"cmd/coordinator", "cmd/replica", "pkg/cluster"},
	{"internal/cluster/remote"},
	{"test/chaos", "pkg/coordinator/server", "pkg/kube", "pkg/sweep", "internal/cluster/bench", "internal/cluster/cutsource"},
	{"pkg/local", "pkg/reference", "examples"},
	{"internal/cluster/runjob", "internal/run/request"},
	{"internal/query", "internal/run/autoconfig", "internal/ownloop"},
	{"pkg/runs"},
	{"pkg/training", "internal/run/layout", "internal/sampling/trained", "internal/run/stored", "internal/run/inputs", "internal/run/unused"},
	{"internal/cluster/offers", "internal/run/gonetwork"},
	{"pkg/evaluation"},
	{"internal/report"},
	{"internal/evaluate", "internal/testing/modeltest"},
	{"internal/model"},
	{"internal/sampling/ask", "internal/sampling/contexts", "internal/sampling/subfamily", "internal/cluster/samplejob", "internal/model/subset"},
	{"internal/sampling"},
	{"pkg/coordinator", "internal/run/progress", "internal/run/trajectory"},
	{"pkg/coordinator/consensus", "internal/sampling/posterior", "internal/compute/probes", "internal/compute/exporter"},
	{"internal/compute/tape", "pkg/coordinator/backups", "pkg/coordinator/people"},
	{"internal/sampling/caller", "pkg/coordinator/blobs", "internal/cluster/launch", "internal/cluster/spawn"},
	{"pkg/replica"},
	{"pkg/datafiles", "internal/cluster/cutfiles", "pkg/replica/internal/direct"},
	{"pkg/coordinator/api"},
	{"pkg/coordinator/ledger"},
	{"pkg/dashboard"},
	{"pkg/plots", "pkg/experiment", "pkg/plan"},
	{"pkg/runlog"},
	{"pkg/engine", "internal/fit/mdnfit"},
	{"pkg/learn", "pkg/explore", "internal/compute/terms", "internal/compute/reflow"},
	{"internal/compute/tails", "internal/compute/whiten", "internal/compute/soap", "internal/sampling/regularise"},
	{"internal/compute/flat", "internal/sampling/farmass"},
	{"pkg/transport", "pkg/programs", "pkg/cuts", "internal/fit/subspacefit"},
	{"pkg/losses", "pkg/samplers", "pkg/checkpoint", "pkg/mixtures", "internal/fit/tablefit"},
	{"pkg/interpolants", "pkg/integrators", "pkg/couplings", "internal/fit/conditional", "internal/fit/mixturefit", "internal/fit/decoder", "internal/fit/channels", "internal/fit/scalefit", "internal/compute/mdn", "internal/compute/domain"},
	{"internal/compute/normals"},
	{"pkg/models", "pkg/datasets"},
	{"pkg/imported", "internal/testing/gputest", "internal/compute/students"},
	{"internal/compute/derivatives", "internal/compute/spectral", "internal/compute/scales", "internal/data/pixels"},
	{"pkg/backend", "pkg/taylor"},
	{"internal/ladder"},
	{"internal/cluster/owner", "internal/support/defaultmux"},
	{"pkg/tempering", "pkg/averaging", "pkg/buffer", "pkg/schedules", "internal/fit/detection"},
	{"internal/compute/importance"},
	{"pkg/diagnostics", "internal/data/tables", "pkg/certs", "internal/compute/blocks"},
	{"internal/fit/baseline"},
	{"internal/fit/em"},
	{"internal/compute/tensorcores"},
	{"internal/compute/dense", "internal/compute/aliasing", "internal/compute/fixed", "internal/compute/potts", "internal/data/pottsfile"},
	{"internal/compute/lanes", "internal/ladder/trace", "internal/ladder/reliability", "internal/data/residues", "internal/fit/autoregressive", "internal/fit/ridge", "internal/data/fitrows", "internal/data/dependence", "internal/data/marginals", "internal/data/columns"},
	{"internal/data/categorical", "internal/support/atomicfile", "internal/support/garbage", "internal/support/rng", "internal/support/usertext", "internal/support/duration", "internal/testing/browser", "pkg/coordinator/hooks", "pkg/coordinator/people/peopletest", "internal/support/disk", "internal/support/transfer", "pkg/backend/hugepages", "pkg/backend/kept", "internal/compute/nodes", "internal/compute/ops", "pkg/states", "pkg/kinds", "internal/compute/lanes/gen"},
	{"internal/support/fault", "internal/support/activity", "internal/cluster/messages", "internal/cluster/collective", "internal/cluster/timeline", "internal/support/mapped", "internal/fit/fitonce", "internal/data/shards", "internal/support/lazyregexp", "internal/data/rowsum", "internal/data/leakage", "internal/support/notice", "internal/support/memo", "internal/support/parallel", "internal/support/radix", "internal/data/arrays", "internal/support/flagonce", "internal/support/interrupt", "internal/cluster/advertise", "internal/support/subsample", "internal/support/rowlimit", "internal/data/filecells", "internal/data/timecells", "internal/data/missingness", "internal/data/rules", "internal/data/trees", "internal/compute/gram"},
	{"internal/support/wholefile", "internal/compute/onnxwriter", "internal/compute/tdist", "internal/run/denserecipe"},
	{"internal/advice", "internal/support/hostmem", "internal/support/runclock", "internal/support/terminal"},
}

// subjects says what the packages in a folder of internal may import from this module, besides each other and internal/support.
var subjects = map[string][]string{
	"internal/support":  {},
	"internal/data":     {},
	"internal/ladder":   {"pkg/tempering", "pkg/diagnostics"},
	"internal/compute":  {"pkg"},
	"internal/fit":      {"pkg", "internal/compute", "internal/data"},
	"internal/sampling": {"pkg", "internal/ladder", "internal/compute", "internal/data", "internal/fit"},
	"internal/run":      {"pkg", "internal/evaluate", "internal/data", "internal/model", "internal/compute/exporter", "internal/compute/onnxwriter"},
	"internal/cluster":  {"pkg", "internal/ladder", "internal/sampling", "internal/run", "internal/model", "internal/query", "internal/evaluate", "internal/report"},
}

// within reports whether a package is in one of the folders.
func within(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return name == folder || strings.HasPrefix(name, folder+"/") })
}

// only says which packages alone may import a third-party module (or one of its packages).
var only = map[string][]string{
	"github.com/gomlx/gomlx/core/graph": {"pkg/backend", "internal/compute/fixed", "internal/compute/students", "internal/compute/exporter", "internal/compute/spectral", "internal/compute/scales", "internal/fit/decoder", "internal/compute/mdn", "internal/fit/mdnfit", "internal/compute/tape", "internal/compute/probes", "internal/compute/terms", "internal/compute/reflow", "internal/compute/flat", "internal/compute/tails", "internal/compute/whiten", "internal/compute/soap", "internal/compute/domain", "internal/sampling", "internal/sampling/ask", "internal/compute/nodes", "internal/compute/derivatives", "pkg/imported", "pkg/models", "pkg/integrators", "pkg/interpolants", "pkg/losses", "pkg/samplers", "pkg/programs", "pkg/learn", "pkg/explore", "pkg/engine", "pkg/taylor", "internal/sampling/caller"},
	"github.com/gomlx/compute":          {"pkg/backend", "internal/compute/ops", "internal/compute/fixed", "internal/compute/blocks", "internal/compute/tape", "internal/compute/exporter"},
	"github.com/gomlx/go-xla":           {"pkg/backend"},
	"github.com/spf13/cobra":            {"cmd/coordinator", "cmd/replica"},
	"github.com/goccy/go-yaml":          {"pkg/experiment", "cmd/coordinator"},
	"github.com/parquet-go/parquet-go":  {"pkg/datasets"},
	"gonum.org/v1/plot":                 {"pkg/plots"},
	"github.com/vbauerster/mpb":         {"pkg/runlog", "internal/support/transfer"},
	"github.com/nats-io":                {"pkg/transport"},
	"github.com/hashicorp":              {"pkg/coordinator/consensus"},
	"github.com/coreos/go-oidc":         {"pkg/coordinator/people"},
	"github.com/go-jose":                {"pkg/coordinator/people"},
	"github.com/prometheus":             {"pkg/coordinator/server"},
	"k8s.io/client-go":                  {"pkg/kube"},
	"golang.org/x/text":                 {"internal/support/usertext"},
}

// forAll are the packages of these modules that any package may import.
var forAll = []string{"github.com/gomlx/compute/dtypes", "github.com/gomlx/compute/shapes"}

// readers read files of other programs: only these packages may use them.
var readers = map[string][]string{
	"pkg/imported":         {"pkg/models", "pkg/experiment", "internal/compute/probes", "internal/compute/terms", "internal/compute/exporter", "internal/model"},
	"internal/data/tables": {"pkg/datasets"},
}

// cluster has the packages for training on several machines. You need not know them to change an energy, an evaluation or a metric: apart
// from the commands, only the files of door import them.
var (
	cluster = []string{"pkg/cluster", "internal/cluster/remote", "pkg/coordinator", "pkg/replica", "pkg/transport", "pkg/certs", "pkg/kube", "pkg/datafiles", "internal/cluster/cutfiles", "internal/cluster/spawn", "internal/cluster/samplejob", "internal/cluster/offers", "internal/cluster/runjob"}
	door    = map[string][]string{
		"pkg/training": {"replicated.go"},                                                                  // what a replica trains
		"pkg/runs":     {"fleet.go", "evaluation_job.go", "replica_table.go", "adopt.go", "export_cut.go"}, // replicas in this process, and cuts that go to a cluster
		"pkg/local":    {"local.go"},                                                                       // earlier names

		"internal/cluster/bench":     {"swap.go", "swap_member.go"},
		"internal/cluster/cutsource": {"cutsource.go", "folder.go", "cluster.go"},
	}
)

// never has imports that the layers would allow, but that would mix separate parts: exploring does not know losses, cuts need no device,
// the engine compiles no file format, the sampler of fixed energies draws and prints nothing, and only reports draw models.
var never = map[string][]string{
	"internal/model":    {"pkg/plots", "pkg/dashboard"},
	"internal/evaluate": {"pkg/plots", "pkg/dashboard"},
	"pkg/explore":       {"pkg/losses", "pkg/checkpoint"},
	"internal/sampling": {"pkg/plots", "pkg/dashboard", "pkg/runlog"},
	"pkg/cuts":          {"pkg/backend", "pkg/samplers", "pkg/losses", "pkg/datasets"},
	"pkg/samplers":      {"pkg/datasets"},
	"pkg/engine":        {"pkg/datasets"},
}

// pure packages import only the standard library, golang.org/x/sys/cpu, gonum and the counter-based generator.
var pure = []string{"pkg/tempering", "internal/ladder", "internal/ladder/reliability", "internal/ladder/trace", "pkg/averaging", "pkg/buffer", "pkg/diagnostics", "pkg/schedules", "pkg/states", "pkg/kinds", "internal/support/rng", "pkg/certs", "internal/fit/baseline", "internal/fit/em"}

// TestImportRules checks the imports between packages, and which packages may import which library. Test files are not checked.
func TestImportRules(t *testing.T) {
	testinputs.Files(t, "cmd", "pkg", "internal")
	cmd := exec.Command("go", "list", "-json=ImportPath,Imports,Dir,GoFiles,CgoFiles,IgnoredGoFiles", "./cmd/...", "./pkg/...", "./internal/...")
	cmd.Dir = testfiles.Root()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	layerOf := map[string]int{}
	for i, layer := range layers {
		for _, p := range layer {
			layerOf[p] = i
		}
	}
	dec := json.NewDecoder(strings.NewReader(string(out)))
	for {
		var p listed
		if err := dec.Decode(&p); err == io.EOF {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		name := strings.TrimPrefix(p.ImportPath, module)
		if strings.HasPrefix(name, "internal/testing/testutil") || name == "internal" || strings.HasPrefix(name, "examples/") {
			continue
		}
		here, known := layerOf[name]
		if !known {
			t.Errorf("%s has no place in the layers of this test: give it one", name)
			continue
		}
		if !strings.HasPrefix(name, "cmd/") && !inCluster(name) {
			checkDoor(t, name, p)
		}
		for _, imp := range p.Imports {
			if imp+"/" == module { // The root package lies directly below the top layer.
				if here > 0 {
					t.Errorf("%s imports the root package", name)
				}
				continue
			}
			if rest, ok := strings.CutPrefix(imp, module); ok {
				if layerOf[rest] <= here {
					t.Errorf("%s imports %s, which is on its own layer or above", name, rest)
				}
				for subject, allowed := range subjects {
					if within(name, subject) && !within(rest, subject, "internal/support", "internal/advice") && !within(rest, allowed...) {
						t.Errorf("%s imports %s, which no package of %s may", name, rest, subject)
					}
				}
				if users, ok := readers[rest]; ok && !slices.Contains(users, name) {
					t.Errorf("%s imports %s, which belongs to %s alone", name, rest, strings.Join(users, ", "))
				}
				if slices.Contains(never[name], rest) {
					t.Errorf("%s imports %s, which it is to do without", name, rest)
				}
				continue
			}
			for library, users := range only {
				if within(imp, library) && !within(imp, forAll...) && !slices.Contains(users, name) {
					t.Errorf("%s imports %s, which belongs to %s alone", name, imp, strings.Join(users, ", "))
				}
			}
			if slices.Contains(pure, name) && strings.Contains(strings.SplitN(imp, "/", 2)[0], ".") && !strings.HasPrefix(imp, "gonum.org/v1/gonum") && imp != "golang.org/x/sys/cpu" {
				t.Errorf("%s imports %s: it may use the standard library and gonum only", name, imp)
			}
		}
	}
}

func inCluster(name string) bool {
	return within(name, cluster...)
}

// checkDoor finds the files of a package that import the cluster but are not listed in door.
func checkDoor(t *testing.T, name string, p listed) {
	for _, file := range slices.Concat(p.GoFiles, p.CgoFiles, p.IgnoredFiles) {
		if slices.Contains(door[name], file) || strings.HasSuffix(file, "_test.go") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		for _, imp := range parsed.Imports {
			if rest, ok := strings.CutPrefix(strings.Trim(imp.Path.Value, `"`), module); ok && inCluster(rest) {
				t.Errorf("%s/%s imports %s of the cluster: want the type where both can use it, or a file of the door", name, file, rest)
			}
		}
	}
}

// TestIndirectImports checks what a package must not reach through other packages either.
func TestIndirectImports(t *testing.T) {
	testinputs.Files(t, "pkg", "internal")
	servers := []string{"github.com/nats-io", "github.com/hashicorp", "net/http/pprof"}
	for name, forbidden := range map[string][]string{
		"pkg/engine":          {module + "pkg/datasets", "github.com/parquet-go"},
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
