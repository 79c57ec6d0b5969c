package launch

import (
	"net/netip"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// placeIn finds the place in an environment such as "RANK=1 WORLD_SIZE=2".
func placeIn(environment string) (Place, error) {
	values := map[string]string{}
	for _, pair := range strings.Fields(environment) {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	return Find(func(name string) string { return values[name] })
}

const (
	batchScript = "SLURM_JOB_ID=7 SLURM_NTASKS=8 SLURM_PROCID=0 SLURM_LOCALID=0 "
	srun        = batchScript + "SLURM_STEP_ID=0 SLURM_STEP_NUM_TASKS=8 SLURM_STEP_NUM_NODES=2 SLURM_PROCID=5 SLURM_LOCALID=1 "
)

func TestFind(t *testing.T) {
	for _, tc := range []struct {
		name, environment string
		want              Place
		id                string
	}{
		{"no launcher", "", Place{Size: 1, Local: -1, OneNode: true, Alone: true}, ""},
		{"a batch script is one process", batchScript, Place{Size: 1, Local: -1, OneNode: true, Alone: true, Job: "7"}, ""},
		{"srun", srun, Place{Launcher: "Slurm", Rank: 5, Size: 8, Local: 1, Job: "7"}, "7-5"},
		{"srun with PMI on one node", srun + "PMI_RANK=5 PMI_SIZE=8 SLURM_STEP_NUM_NODES=1", Place{Launcher: "Slurm", Rank: 5, Size: 8, Local: 1, OneNode: true, Job: "7"}, "7-5"},
		{"an element of an array", srun + "SLURM_ARRAY_JOB_ID=7 SLURM_ARRAY_TASK_ID=3", Place{Launcher: "Slurm", Rank: 5, Size: 8, Local: 1, Job: "7_3"}, "7_3-5"},
		{"a size that a script exports is no launcher", srun + "WORLD_SIZE=16", Place{Launcher: "Slurm", Rank: 5, Size: 8, Local: 1, Job: "7"}, "7-5"},
		{"torchrun under srun", srun + "RANK=9 WORLD_SIZE=16 LOCAL_RANK=1 LOCAL_WORLD_SIZE=2", Place{Launcher: "torchrun", Rank: 9, Size: 16, Local: 1, Job: "7"}, "7-9"},
		{"Open MPI under srun", srun + "OMPI_COMM_WORLD_RANK=2 OMPI_COMM_WORLD_SIZE=3 OMPI_COMM_WORLD_LOCAL_RANK=2 OMPI_COMM_WORLD_LOCAL_SIZE=3", Place{Launcher: "Open MPI", Rank: 2, Size: 3, Local: 2, OneNode: true, Job: "7"}, "7-2"},
		{"Hydra under srun", srun + "PMI_RANK=3 PMI_SIZE=4 MPI_LOCALRANKID=1 MPI_LOCALNRANKS=2", Place{Launcher: "Hydra", Rank: 3, Size: 4, Local: 1, Job: "7"}, "7-3"},
		{"a script that copies the rank of srun", srun + "RANK=5 WORLD_SIZE=8", Place{Launcher: "torchrun", Rank: 5, Size: 8, Local: 1, Job: "7"}, "7-5"},
		{"children of a batch script", batchScript + "RANK=1 WORLD_SIZE=2", Place{Launcher: "torchrun", Rank: 1, Size: 2, Local: -1, Job: "7"}, "7-1"},
		{"PMI with a local rank", "PMI_RANK=3 PMI_SIZE=4 PMI_LOCAL_RANK=1", Place{Launcher: "PMI", Rank: 3, Size: 4, Local: 1}, "3"},
		{"a time limit", batchScript + "SLURM_JOB_END_TIME=99", Place{Size: 1, Local: -1, OneNode: true, Alone: true, Job: "7", end: time.Unix(99, 0)}, ""},
		{"torchrun with a restart left", "RANK=0 WORLD_SIZE=2 TORCHELASTIC_RESTART_COUNT=1 TORCHELASTIC_MAX_RESTARTS=2", Place{Launcher: "torchrun", Size: 2, Local: -1, Restarts: true}, "0"},
		{"PMI alone", "PMI_RANK=3 PMI_SIZE=4", Place{Launcher: "PMI", Rank: 3, Size: 4, Local: -1}, "3"},
	} {
		got, err := placeIn(tc.environment)
		if got.launch = ""; err != nil || got != tc.want || got.Name() != tc.id {
			t.Errorf("%s: %+v named %q, %v; want %+v named %q", tc.name, got, got.Name(), err, tc.want, tc.id)
		}
	}
	for environment, want := range map[string]string{
		"RANK=one WORLD_SIZE=2":             `RANK of torchrun: "one", want a whole number`,
		"RANK=0 WORLD_SIZE=0":               `WORLD_SIZE of torchrun: "0", want a whole number of at least 1`,
		"RANK=0 WORLD_SIZE=2 LOCAL_RANK=-1": `LOCAL_RANK of torchrun: "-1"`,
		"PMI_RANK=2 PMI_SIZE=2":             "PMI_RANK of PMI: 2, want less than the 2 of PMI_SIZE",
	} {
		if _, err := placeIn(environment); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", environment, err, want)
		}
	}
}

func TestTasksOfOneAttemptShareTheirFile(t *testing.T) {
	file := func(environment string) string {
		p, err := placeIn(environment)
		if err != nil {
			t.Fatal(err)
		}
		return fileOf("run", p)
	}
	if file(srun) != file(srun+"SLURM_PROCID=0 SLURM_LOCALID=0") {
		t.Error("two tasks of a step have different files")
	}
	for _, other := range []string{"SLURM_JOB_ID=8", "SLURM_STEP_ID=1", "SLURM_RESTART_COUNT=1"} {
		if file(srun) == file(srun+other) {
			t.Errorf("%s has the same file", other)
		}
	}
}

func TestTakeGPU(t *testing.T) {
	for _, tc := range []struct {
		visible     string
		local       int
		card, after string
	}{
		{"2,3,5", 1, "3", "3"},
		{"2,3", 2, "2", "2"},
		{"6", 3, "6", "6"}, // --gpus-per-task
		{"2,3", -1, "", "2,3"},
		{"", 0, "", ""},
		{"0,1,", 2, "0", "0"},
		{"0,-1,3", 2, "0", "0,-1,3"},
		{"NoDevFiles", 2, "", "NoDevFiles"},
		{"GPU-aa,MIG-bb", 1, "MIG-bb", "MIG-bb"},
	} {
		t.Setenv("CUDA_VISIBLE_DEVICES", tc.visible)
		card, err := Place{Local: tc.local}.TakeGPU()
		if after := os.Getenv("CUDA_VISIBLE_DEVICES"); err != nil || card != tc.card || after != tc.after {
			t.Errorf("%+v: GPU %q, then visible %q, %v", tc, card, after, err)
		}
	}
}

func TestOnlyATaskThatOwnsItsCardsDrivesThemAll(t *testing.T) {
	t.Setenv("CUDA_VISIBLE_DEVICES", "0,1,2,3")
	root := t.TempDir()
	t.Setenv("KELVIN_GPU_ROOT", root)
	if err := os.CopyFS(root, fstest.MapFS{"dev/nvidia0": {}}); err != nil {
		t.Fatal(err)
	}
	for environment, want := range map[string]bool{
		"":                                       true,
		srun:                                     false,
		srun + "SLURM_STEP_NUM_NODES=8":          true,
		srun + "SLURM_GPUS_PER_TASK=a100:4":      true,
		srun + "SLURM_GPUS_PER_TASK=2":           false, // --gpu-bind=none
		"RANK=1 WORLD_SIZE=2 LOCAL_WORLD_SIZE=1": true,
		"RANK=1 WORLD_SIZE=2":                    false,
		srun + "SLURM_GPUS_PER_TASK=4 RANK=1 WORLD_SIZE=8 LOCAL_WORLD_SIZE=4": false,
	} {
		p, err := placeIn(environment)
		if cards := p.JointCards(); err != nil || (cards != nil) != want || want && cards.Count() != 4 {
			t.Errorf("%s: cards %v, %v; want all four: %t", environment, cards, err, want)
		}
	}
}

func TestAddressesOfTheNodesNameComeFirst(t *testing.T) {
	parse := func(text string) (out []netip.Addr) {
		for _, a := range strings.Fields(text) {
			out = append(out, netip.MustParseAddr(a))
		}
		return out
	}
	for _, tc := range []struct{ own, named, want string }{
		{"127.0.0.1 fd00::7 172.17.0.1 10.0.0.7", "::ffff:10.0.0.7", "10.0.0.7 172.17.0.1 fd00::7"},
		{"127.0.0.1 10.0.0.7", "127.0.1.1", "10.0.0.7"},
		{"10.0.0.7 fd00::7", "fd00::7", "fd00::7 10.0.0.7"},
		{"::1 127.0.0.1", "", "127.0.0.1 ::1"},
	} {
		if got := preferred(parse(tc.own), parse(tc.named)); !slices.Equal(got, strings.Fields(tc.want)) {
			t.Errorf("%+v: %v", tc, got)
		}
	}
}
