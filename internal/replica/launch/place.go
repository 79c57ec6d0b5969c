package launch

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Place is the place of this process among the tasks of a launch.
type Place struct {
	Launcher string // "" without one: then this is task 0 of 1
	Rank     int    // from 0
	Size     int    // number of tasks
	Local    int    // rank among the tasks of this node; -1 if the launcher does not tell
	OneNode  bool   // all tasks are known to be on this node
	// Alone says that no other task is on this node, and CardsOfTask is the number of GPUs that Slurm gives each task; 0 if it does not tell.
	Alone       bool
	CardsOfTask int

	// Job is the batch job of Slurm around the launcher, in the form that scontrol takes; "" without one.
	Job string
	// Restarts says that the launcher itself starts all tasks again if one fails, as torchrun with --max-restarts.
	Restarts bool
	// end is the job's time limit according to the environment, which newer versions of Slurm set; zero without one.
	end time.Time
	// launch is equal in all tasks. It differs between two launches as far as the launcher tells them apart.
	launch string
	// near is a name or an address by which the launcher's own connections reach the first node; "" if it does not tell.
	near string
}

// launcher has the names of the environment variables that a launcher sets for its tasks.
type launcher struct {
	name, rank, size string
	local, localSize string   // on this node; "" if there is no such variable
	nodes            string   // number of nodes; "" if there is no such variable
	near             string   // see Place.near; may be ""
	needs            string   // another variable that must be set; may be ""
	launch           []string // variables that identify the launch
}

// launchers has the inner launchers first: torchrun and mpirun are themselves started by srun, whose variables their tasks inherit. The
// names are from srun(1), mpirun(1) of Open MPI, the Hydra process manager of MPICH and Intel MPI, and torch.distributed.run.
var launchers = []launcher{
	{name: "torchrun", rank: "RANK", size: "WORLD_SIZE", local: "LOCAL_RANK", localSize: "LOCAL_WORLD_SIZE", near: "MASTER_ADDR", launch: []string{"TORCHELASTIC_RUN_ID", "MASTER_PORT"}},
	{name: "Open MPI", rank: "OMPI_COMM_WORLD_RANK", size: "OMPI_COMM_WORLD_SIZE", local: "OMPI_COMM_WORLD_LOCAL_RANK", localSize: "OMPI_COMM_WORLD_LOCAL_SIZE", launch: []string{"PMIX_NAMESPACE"}},
	{name: "Hydra", rank: "PMI_RANK", size: "PMI_SIZE", local: "MPI_LOCALRANKID", localSize: "MPI_LOCALNRANKS", needs: "MPI_LOCALRANKID"},
	// SLURM_PROCID and SLURM_NTASKS are also set in the batch script itself, which is only one process.
	{name: "Slurm", rank: "SLURM_PROCID", size: "SLURM_STEP_NUM_TASKS", local: "SLURM_LOCALID", nodes: "SLURM_STEP_NUM_NODES", near: "SLURM_LAUNCH_NODE_IPADDR", launch: []string{"SLURM_STEP_ID"}},
	{name: "PMI", rank: "PMI_RANK", size: "PMI_SIZE", local: "PMI_LOCAL_RANK"},
}

// gpusPerTask has the value of Slurm's --gpus-per-task, [TYPE:]NUMBER.
const gpusPerTask = "SLURM_GPUS_PER_TASK"

// Find reads the place of this process from its environment. It returns an error if a launcher's variables are not numbers that fit together.
func Find(getenv func(string) string) (Place, error) {
	p := Place{Size: 1, Local: -1, OneNode: true, Alone: true, Job: getenv("SLURM_JOB_ID")}
	if array, task := getenv("SLURM_ARRAY_JOB_ID"), getenv("SLURM_ARRAY_TASK_ID"); array != "" && task != "" {
		p.Job = array + "_" + task // one element has the id of the whole array
	}
	if end, err := strconv.ParseInt(getenv("SLURM_JOB_END_TIME"), 10, 64); err == nil && end > 0 {
		p.end = time.Unix(end, 0)
	}
	restarts, _ := strconv.Atoi(getenv("TORCHELASTIC_RESTART_COUNT")) // 0 without torchrun
	maxRestarts, _ := strconv.Atoi(getenv("TORCHELASTIC_MAX_RESTARTS"))
	p.Restarts = restarts < maxRestarts
	for _, l := range launchers {
		if getenv(l.rank) != "" && getenv(l.size) != "" && (l.needs == "" || getenv(l.needs) != "") {
			return l.read(p, getenv)
		}
	}
	return p, nil
}

func (l launcher) read(p Place, getenv func(string) string) (_ Place, err error) {
	number := func(name string, minValue int) int {
		if name == "" || getenv(name) == "" {
			return -1
		}
		n, bad := strconv.Atoi(getenv(name))
		if bad != nil || n < minValue {
			err = cmp.Or(err, fmt.Errorf("variable %s of %s: %q, want a whole number of at least %d", name, l.name, getenv(name), minValue))
		}
		return n
	}
	p.Launcher, p.Rank, p.Size, p.Local = l.name, number(l.rank, 0), number(l.size, 1), number(l.local, 0)
	if p.Local < 0 {
		p.Local = p.outerLocalRank(getenv)
	}
	p.OneNode = p.Size == 1 || number(l.localSize, 1) == p.Size || number(l.nodes, 1) == 1
	p.Alone = p.Size == 1 || number(l.localSize, 1) == 1 || number(l.nodes, 1) == p.Size
	if l.name == "Slurm" { // under another launcher, several tasks share those of one task of Slurm
		text := getenv(gpusPerTask)
		p.CardsOfTask, _ = strconv.Atoi(text[strings.LastIndex(text, ":")+1:]) // 0 if it is not set
	}
	if err == nil && p.Rank >= p.Size {
		err = fmt.Errorf("variable %s of %s: %d, want less than the %d of %s", l.rank, l.name, p.Rank, p.Size, l.size)
	}
	parts := []string{l.name, strconv.Itoa(p.Size), p.Job, getenv("SLURM_RESTART_COUNT")}
	for _, name := range l.launch {
		parts = append(parts, getenv(name))
	}
	p.launch, p.near = strings.Join(parts, "\n"), getenv(l.near)
	return p, err
}

// outerLocalRank returns the rank on the node according to another launcher, whose rank and size a script has copied; -1 if there is none.
// A launcher with other numbers has only started the parent of several tasks, which all inherit the same value.
func (p Place) outerLocalRank(getenv func(string) string) int {
	for _, l := range launchers {
		local, err := strconv.Atoi(getenv(l.local))
		if err == nil && local >= 0 && getenv(l.rank) == strconv.Itoa(p.Rank) && getenv(l.size) == strconv.Itoa(p.Size) {
			return local
		}
	}
	return -1
}

// Name returns a name for the task that tasks of other Slurm jobs do not have; "" without a launcher.
func (p Place) Name() string {
	switch {
	case p.Launcher == "":
		return ""
	case p.Job == "":
		return strconv.Itoa(p.Rank)
	}
	return p.Job + "-" + strconv.Itoa(p.Rank)
}

// JointCards returns the GPUs of a task that owns several and can use them together; else nil, and the task should call [Place.TakeGPU].
func (p Place) JointCards() *backend.Devices {
	// With --gpu-bind=none a task sees more than its own.
	if n := backend.JointCards(); n > 1 && backend.HasGPU() && (p.Alone || n == p.CardsOfTask) {
		return backend.NewDevices(backend.CUDA, n)
	}
	return nil
}

// TakeGPU hides all GPUs from this process but its own, which is chosen by its rank on the node. It returns the name of that GPU; "" if
// there is none, or if the launcher gives no such rank. Call it before a backend is opened.
func (p Place) TakeGPU() (string, error) {
	cards := backend.Cards()
	if p.Local < 0 || len(cards) == 0 {
		return "", nil
	}
	if len(cards) == 1 { // the launcher has chosen it, or there is no other
		return cards[0], nil
	}
	card := backend.DeviceFor(p.Local)
	return card, os.Setenv("CUDA_VISIBLE_DEVICES", card)
}
