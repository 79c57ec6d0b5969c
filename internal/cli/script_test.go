package cli

import (
	"archive/zip"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

var update = flag.Bool("update", false, "rewrite the expected output in testdata/script")

// fastCompile is the same as in internal/testing/testutil: these tests also spend most of their time in XLA's compiler, and share compiled
// programs with others.
const fastCompile = "--xla_backend_optimization_level=0 --xla_cpu_use_fusion_emitters=false --xla_cpu_enable_fast_min_max=false --xla_cpu_parallel_codegen_split_count=1"

// TestMain lets the test binary also run as the coordinator and as a replica, for the scripts.
func TestMain(m *testing.M) {
	if _, ok := os.LookupEnv("XLA_FLAGS"); !ok {
		if err := os.Setenv("XLA_FLAGS", fastCompile); err != nil {
			panic(err)
		}
	}
	testscript.Main(m, map[string]func(){"coordinator": Main, "poolreplica": poolReplica, "identityprovider": identityProvider, "browser": browser})
}

// poolReplica runs a replica for the coordinator at a URL, with the token in a file and an id: `poolreplica URL FILE ID`.
func poolReplica() {
	work := func(url, tokenFile, id string) error {
		token, err := api.ReadToken(tokenFile)
		if err != nil {
			return err
		}
		c, err := api.New(api.Config{Endpoints: []string{url}, Token: token})
		if err != nil {
			return err
		}
		defer c.Close()
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		defer stop()
		return replica.Pool(ctx, replica.PoolOptions{Coordinators: c, Options: replica.Options{ID: id, BuildOffer: runjob.Replicated, Version: replica.Version(), Log: slog.New(slog.NewTextHandler(os.Stderr, nil))}})
	}
	if err := work(os.Args[1], os.Args[2], os.Args[3]); err != nil && !errors.Is(err, replica.ErrPreempted) {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(replica.ExitCode(err))
	}
}

// heavyScripts matches the scripts that start clusters, or train or sample many times.
var heavyScripts = regexp.MustCompile(`^(cluster-.*|column-kinds|gaps|noise|run|run-signals|sample-model|sample-posterior|session|shards)\.txtar$`)

func TestScripts(t *testing.T) { runScripts(t, false) }

func TestHeavyScripts(t *testing.T) {
	testlength.Heavy(t)
	runScripts(t, true)
}

// runScripts runs the heavy command lines of testdata/script or the others, each in a folder of its own. $EXAMPLES is the folder of the
// examples, $DATA has small arrays and images, and $WEIGHTS has weights written by other programs.
func runScripts(t *testing.T, heavy bool) {
	files, err := filepath.Glob(filepath.Join("testdata", "script", "*.txtar"))
	if err != nil {
		t.Fatal(err)
	}
	files = slices.DeleteFunc(files, func(file string) bool { return heavyScripts.MatchString(filepath.Base(file)) != heavy })
	examples, err := filepath.Abs(filepath.Join("..", "..", "examples"))
	if err != nil {
		t.Fatal(err)
	}
	data, err := filepath.Abs(filepath.Join("..", "..", "pkg", "datasets", "testdata"))
	if err != nil {
		t.Fatal(err)
	}
	weights, err := filepath.Abs(filepath.Join("..", "..", "pkg", "checkpoint", "testdata", "weights"))
	if err != nil {
		t.Fatal(err)
	}
	testinputs.Files(t, "examples", "pkg/datasets/testdata", "pkg/checkpoint/testdata/weights")
	programs, err := backend.ProgramsDir()
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Files:               files,
		UpdateScripts:       *update,
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"waitfor": waitFor, "reached": reached, "unpack": unpack, "cmpzip": compareArchives},
		// [long] is true under `make test-long`.
		Condition: func(condition string) (bool, error) {
			if condition != "long" {
				return false, fmt.Errorf("unknown condition %q", condition)
			}
			return os.Getenv("KELVIN_TEST_LONG") != "", nil
		},
		Setup: func(env *testscript.Env) error {
			env.Setenv("EXAMPLES", examples)
			env.Setenv("DATA", data)
			env.Setenv("WEIGHTS", weights)
			env.Setenv("KELVIN_NO_INSTALL", "1")
			env.Setenv(backend.EnvPrograms, cmp.Or(programs, "off"))
			env.Setenv("NO_COLOR", "1")
			env.Setenv("GOGC", os.Getenv("GOGC")) // which `make test` sets
			env.Setenv("XDG_CACHE_HOME", filepath.Join(env.WorkDir, "cache"))
			env.Setenv("KELVIN_CONFIG", filepath.Join(env.WorkDir, "config.yaml")) // The user's contexts name real clusters.
			env.Setenv("KELVIN_SECRET_FILE", filepath.Join(env.WorkDir, "owners-secret"))
			// The plugin is in the home folder, which a script does not have.
			if home, err := os.UserHomeDir(); err == nil {
				env.Setenv("HOME", home)
			}
			return nil
		},
	})
}

// reached waits until a coordinator has written its --ready-file, and sets an environment variable to the URL of its HTTP interface or
// another address in this file: `reached ready.json KELVIN_SERVER`, `reached ready.json PEER peer`.
func reached(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 && len(args) != 3 {
		ts.Fatalf("usage: reached file variable [address]")
	}
	waitFor(ts, false, args[:1])
	var at map[string]string
	key := append(args, "api")[2]
	if err := json.Unmarshal([]byte(ts.ReadFile(args[0])), &at); err != nil || at[key] == "" {
		ts.Fatalf("%s: %v, want the address %s in it", args[0], err, key)
	}
	ts.Setenv(args[1], at[key])
}

// unpack unpacks an archive of testdata/compat into the script's folder: `unpack run.tar.gz`.
func unpack(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: unpack archive")
	}
	archive, err := filepath.Abs(filepath.Join("testdata", "compat", args[0]))
	ts.Check(err)
	ts.Check(ts.Exec("tar", "-xzf", archive))
}

// waitFor waits until a file is not empty, for at most a minute: `waitfor run/metrics.jsonl`.
func waitFor(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: waitfor file")
	}
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); <-tick.C {
		if info, err := os.Stat(ts.MkAbs(args[0])); err == nil && info.Size() > 0 {
			return
		}
	}
	ts.Fatalf("%s: still nothing in it after a minute", args[0])
}

// compareArchives is the command cmpzip A B: two zip files have the same members. Their bytes depend on the release of Go that has compressed them.
func compareArchives(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: cmpzip A B")
	}
	var members [2][]string
	for i, name := range args {
		archive, err := zip.OpenReader(ts.MkAbs(name))
		ts.Check(err)
		defer archive.Close()
		for _, f := range archive.File {
			members[i] = append(members[i], fmt.Sprintf("%s: %d bytes, CRC %x", f.Name, f.UncompressedSize64, f.CRC32))
		}
	}
	if !slices.Equal(members[0], members[1]) {
		ts.Fatalf("%s has %q, and %s %q", args[0], members[0], args[1], members[1])
	}
}
