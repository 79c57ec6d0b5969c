package reference

import (
	"fmt"
	"strings"
)

const environmentFile = "environment.md"

// variables are the environment variables with their meanings. A test finds those of Kelvin that the code has and this list lacks.
var variables = [][2]string{
	{"KELVIN_BACKEND", "the only backend that `backend.kind: auto` may open: `go`, `xla:cpu` or `xla:cuda`"},
	{"KELVIN_XLA_PLUGIN", "the path of the XLA plugin to use, instead of a search"},
	{"KELVIN_NO_INSTALL", "any value except 0: never download a plugin"},
	{"KELVIN_GPU_ROOT", "for tests: a folder whose `dev` and `proc` describe the [GPUs](../gpu.md#what-is-known), instead of the machine's"},
	{"KELVIN_PROGRAMS", "the folder of [compiled programs](../commands.md#compiled-programs), or `off`"},
	{"KELVIN_ENERGY_SERVER", "set by the Python package for its program, while it evaluates an energy that cannot be exported"},
	{"KELVIN_SPAWNED_VERSION", "set by a program for the replicas that it starts as its own processes: the version that they report"},
	{"KELVIN_CALLER", "set by the Python package, so that the program names its keywords instead of flags"},
	{"KELVIN_PROGRAM", "for the Python package: the path of a `coordinator` to use instead of its own"},
	{"KELVIN_SERVER", "the URLs of the coordinators, as `--server`"},
	{"KELVIN_TOKEN", "the token itself, instead of `--token-file`"},
	{"KELVIN_CA", "the file with the authorities to trust, as `--ca`"},
	{"KELVIN_INSECURE", "1: connect without TLS to any address, as `--insecure`"},
	{"KELVIN_CONFIG", "the file in which `coordinator ctx` keeps its contexts"},
	{"KELVIN_SECRET_FILE", "the file with [the secret](../operations/setup.md#without-tls) of coordinators without certificates, instead of `~/.config/kelvin/secret`"},
	{"KELVIN_DIRECT_LISTEN", "where a replica accepts [direct connections](../howto/replicas.md#large-models) of the others, as `replica --direct-listen`; also for the replicas of `train` and `run`"},
	{"KELVIN_NOTICE", "set by a coordinator for a `--hook`: the ID of the [notification](../operations/scheduling.md#notifications)"},
	{"JOB_COMPLETION_INDEX", "the default of `replica --id`"},
	{"RANK", "with `WORLD_SIZE`, and like the variables of Slurm and MPI: [which task](../howto/slurm.md#other-launchers) `coordinator run` or `replica` is"},
	{"PJRT_PLUGIN_LIBRARY_PATH", "folders to search for XLA plugins, separated by colons"},
	{"XLA_FLAGS", "flags of XLA; if it is set, Kelvin adds [none of its own](../../pkg/DESIGN.md#xla-on-a-cpu)"},
	{"CUDA_VISIBLE_DEVICES", "the GPUs that may be used"},
	{"GOGC", "replaces the rule by which a coordinator with large parameters collects garbage earlier than Go would"},
	{"GOMEMLIMIT", "replaces the limit on Go's memory that Kelvin derives from the machine or container"},
	{"NO_COLOR", "any value: no colours in a terminal"},
}

// environmentPage lists the environment variables.
func environmentPage() string {
	var b strings.Builder
	b.WriteString(generated + "# Environment variables\n\nA flag takes precedence over its variable. `coordinator doctor` shows those that are set and affect the backend.\n\n| variable | meaning |\n|---|---|\n")
	for _, v := range variables {
		fmt.Fprintf(&b, "| `%s` | %s |\n", v[0], v[1])
	}
	return b.String()
}
