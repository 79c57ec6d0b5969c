#!/bin/bash
# cluster.sh COMMAND… runs a command in a Slurm of its own, and removes that afterwards. It needs Linux, root, and Debian's slurm-wlm, munge
# and iproute2.
#
# The partition "one", the default, has the node n1, on which the command runs; "two" also has n2. Each node has 16 pretended GPUs and a
# network namespace that only reaches the other. Both have two traits of real nodes: their own name is a loopback address, as Debian sets
# it, and their first interface has an address that every node has, like Docker's bridge.
set -eu
if [[ -z ${SLURM_TEST_DIR:-} ]]; then
	for program in slurmctld slurmd sbatch munged ip unshare; do
		command -v $program >/dev/null || { echo "$program: not found: apt-get install slurm-wlm munge iproute2" >&2; exit 1; }
	done
	((EUID == 0)) || { echo "Slurm's daemons and namespaces need root" >&2; exit 1; }
	SLURM_TEST_DIR=$(mktemp -d)
	export SLURM_TEST_DIR
	trap 'rm -rf "$SLURM_TEST_DIR"' EXIT
	# All daemons and jobs end with the first process of the namespace.
	unshare --net --uts --mount --pid --fork --kill-child --mount-proc "$0" "$@" && exit
	code=$?
	tail -n 20 "$SLURM_TEST_DIR"/{slurmctld,n1,n2}.log >&2
	exit $code
fi

dir=$SLURM_TEST_DIR
export SLURM_CONF=$dir/slurm.conf
mkdir "$dir"/{state,n1,n2}
mungekey --create --keyfile "$dir/munge.key"
for i in {0..15}; do mknod "$dir/gpu$i" c 1 3; done
echo "Name=gpu File=$dir/gpu[0-15] Flags=nvidia_gpu_env" >"$dir/gres.conf"
cat >"$SLURM_CONF" <<-END
	ClusterName=test
	SlurmctldHost=n1(10.99.0.1)
	SlurmUser=root
	AuthInfo=socket=$dir/munge.socket,cred_expire=10
	StateSaveLocation=$dir/state
	SlurmdSpoolDir=$dir/%n
	SlurmctldPidFile=$dir/slurmctld.pid
	SlurmdPidFile=$dir/%n.pid
	SlurmctldLogFile=$dir/slurmctld.log
	SlurmdLogFile=$dir/%n.log
	MailProg=/bin/true
	ProctrackType=proctrack/linuxproc
	TaskPlugin=task/none
	MpiDefault=none
	SelectType=select/cons_tres
	SelectTypeParameters=CR_CPU
	SchedulerParameters=sched_interval=2
	SlurmdParameters=config_overrides
	GresTypes=gpu
	NodeName=n1 NodeAddr=10.99.0.1 CPUs=16 RealMemory=131072 Gres=gpu:16
	NodeName=n2 NodeAddr=10.99.0.2 CPUs=16 RealMemory=131072 Gres=gpu:16
	PartitionName=one Nodes=n1 Default=YES State=UP
	PartitionName=two Nodes=n1,n2 State=UP
END

# node N makes the namespaces of this shell those of node N.
node() {
	hostname "n$1"
	printf '127.0.0.1 localhost\n127.0.1.1 n%s\n10.99.0.%s n%s\n' "$1" $((3 - $1)) $((3 - $1)) >"$dir/hosts$1"
	mount --bind "$dir/hosts$1" /etc/hosts
	ip link set lo up
	ip link add docker0 type bridge
	ip address add 172.17.0.1/16 dev docker0
	ip link set docker0 up
}
export dir
export -f node
node 1
mkfifo "$dir/made"
unshare --net --uts --mount bash -ec 'node 2; echo >"$dir/made"; exec sleep infinity' &
n2=$!
read -r <"$dir/made"
on2() { nsenter --net --uts --mount --target $n2 "$@"; }
ip link add eth0 type veth peer name eth0 netns $n2
ip address add 10.99.0.1/24 dev eth0
ip link set eth0 up
on2 sh -ec 'ip address add 10.99.0.2/24 dev eth0; ip link set eth0 up'

munged --force --key-file "$dir/munge.key" --socket "$dir/munge.socket" --pid-file "$dir/munged.pid" --log-file "$dir/munged.log" --seed-file "$dir/munged.seed" 2>/dev/null
slurmctld
slurmd -N n1
on2 slurmd -N n2
"$@"
