#!/usr/bin/env bash
# Runs three coordinators on this machine, to try out a cluster. docs/howto/cluster.md explains the steps.
#
#   scripts/cluster.sh start [NAME…]   starts those of a, b and c that are not running; the first time makes a token for people,
#                                      and the context local, which commands then use
#   scripts/cluster.sh kill NAME…      kills coordinators or replicas with SIGKILL
#   scripts/cluster.sh replicas N      starts those of the replicas r0 to r<N-1> that are not running
#   scripts/cluster.sh status          shows what is running, and what the coordinators report about each other
#   scripts/cluster.sh stop            stops everything cleanly; the data stay
#
# Everything is in runs/cluster, or in the folder that KELVIN_CLUSTER names: data, logs, tokens, process ids. Ports are 8443 to
# 8445, 7000 to 7002, 4222 to 4224 and 6222 to 6224 of 127.0.0.1; with KELVIN_PORTS=20000 at the first start, the cluster uses
# 20000 to 20011 instead, also later. The programs are those in bin/ (make build), or in the folder KELVIN_BIN. Every user of
# this machine can reach the coordinators, but needs a token to do anything, or your ~/.config/kelvin/secret to join them.
set -euo pipefail
cd "$(dirname "$0")/.."
dir=${KELVIN_CLUSTER:-runs/cluster}
bin=${KELVIN_BIN:-bin}
all=(a b c)
api=8443 peer=7000 nats=4222 routes=6222
# The coordinators know each other by the ports of the first start: with other ports there would never be a leader.
if [[ -s $dir/ports ]]; then
	ports=$(<"$dir/ports")
	[[ ${KELVIN_PORTS:-$ports} == "$ports" ]] || {
		echo "cluster: KELVIN_PORTS: $KELVIN_PORTS, but the cluster in $dir has the ports $ports: want no KELVIN_PORTS, or another folder in KELVIN_CLUSTER" >&2
		exit 2
	}
	KELVIN_PORTS=${ports#usual}
fi
if [[ -n ${KELVIN_PORTS:-} ]]; then
	[[ $KELVIN_PORTS =~ ^[1-9][0-9]{3,4}$ && $KELVIN_PORTS -le 65524 ]] || {
		echo "cluster: KELVIN_PORTS: $KELVIN_PORTS, want the first of twelve free ports, 1000 to 65524" >&2
		exit 2
	}
	api=$KELVIN_PORTS peer=$((KELVIN_PORTS + 3)) nats=$((KELVIN_PORTS + 6)) routes=$((KELVIN_PORTS + 9))
fi
# three PORT PREFIX prints the addresses of the three coordinators, at a port and the next two.
three() { echo "${2}127.0.0.1:$1,${2}127.0.0.1:$(($1 + 1)),${2}127.0.0.1:$(($1 + 2))"; }
urls=$(three "$api" http://)

fail() {
	echo "cluster: $*" >&2
	exit 1
}

# running also checks the program: after a restart of the machine, another process may have the id.
running() { [[ -f $dir/$1.pid && $(ps -p "$(<"$dir/$1.pid")" -o comm= 2>/dev/null) =~ (coordinator|replica)$ ]]; }

# launch NAME COMMAND… starts a process that outlives the terminal.
launch() {
	local name=$1
	shift
	nohup "$@" >>"$dir/$name.log" 2>&1 </dev/null &
	echo $! >"$dir/$name.pid"
	# On a busy machine the process may still be the shell or nohup, which would be taken for one that has ended.
	while kill -0 $! 2>/dev/null && [[ $(ps -p $! -o comm= 2>/dev/null) =~ (nohup|bash|cluster.sh)$ ]]; do sleep 0.05; done
	echo "$name: process $!, log $dir/$name.log"
}

coordinator() {
	local i
	case $1 in a) i=0 ;; b) i=1 ;; c) i=2 ;; *) fail "coordinator $1, want a, b or c" ;; esac
	if running "$1"; then
		echo '{}' >"$dir/$1.ready" # a cluster of an earlier version may have none
		return
	fi
	rm -f "$dir/$1.ready"
	launch "$1" "$bin/coordinator" serve --name "$1" --data-dir "$dir/$1" --admin-token-file "$dir/first-token" \
		--listen 127.0.0.1:$((api + i)) --peer-listen 127.0.0.1:$((peer + i)) --nats-listen 127.0.0.1:$((nats + i)) \
		--bootstrap-expect 3 --peers "$(three "$peer" '')" --nats-cluster-listen 127.0.0.1:$((routes + i)) \
		--nats-routes "$(three "$routes" '')" --ready-file "$dir/$1.ready" --log text
}

# reached waits until a coordinator listens. If it has ended, the last line of its log says why, for example that a port is in use.
reached() {
	local i why
	for ((i = 0; i < 300; i++)); do
		[[ ! -s $dir/$1.ready ]] || return 0
		if ! running "$1"; then
			rm -f "$dir/$1.pid"
			why=$(tail -n 1 "$dir/$1.log")
			[[ $why != *'address already in use'* ]] || why+='; KELVIN_PORTS=20000 takes other ports'
			fail "$1 has ended: $why"
		fi
		sleep 0.1
	done
	fail "$1 does not listen after 30 s, see $dir/$1.log"
}

# people makes the token for people, and a context that uses it.
people() {
	[[ -s $dir/token ]] && return
	"$bin/coordinator" token bootstrap --server "$urls" --patience 30s --out "$dir/token"
	echo "${KELVIN_PORTS:-usual}" >"$dir/ports"
	"$bin/coordinator" ctx set local --server "$urls" --token-file "$dir/token"
	"$bin/coordinator" ctx use local
}

# joining makes the token for replicas, which is valid for a day.
joining() {
	[[ -z $(find "$dir/join-token" -mmin -1380 2>/dev/null) ]] || return 0
	rm -f "$dir/join-token"
	"$bin/coordinator" token create "replicas-$(date +%s)" --scope join --server "$urls" --token-file "$dir/token" --out "$dir/join-token"
}

start() {
	[[ -x $bin/coordinator && -x $bin/replica ]] || fail "no programs in $bin: make build"
	mkdir -p "$dir"
	for name in "$@"; do coordinator "$name"; done
	for name in "$@"; do reached "$name"; done
	[[ $# -lt 2 ]] || people
}

replicas() {
	[[ -s $dir/token ]] || fail "no token in $dir: $0 start"
	joining
	for ((i = 0; i < $1; i++)); do
		running "r$i" || launch "r$i" "$bin/replica" --coordinator "$urls" --token-file "$dir/join-token" --id "r$i"
	done
}

names() { find "$dir" -maxdepth 1 -name '*.pid' -exec basename {} .pid \; 2>/dev/null | sort; }

killed() {
	local pid i
	for name in "$@"; do
		running "$name" || fail "$name: not running, want one of: $(names | tr '\n' ' ')"
		pid=$(<"$dir/$name.pid")
		kill -KILL "$pid"
		rm "$dir/$name.pid"
		# Its ports are free only when its last thread has ended, and a start may follow at once.
		for ((i = 0; i < 200; i++)); do
			[[ $(ps -L -p "$pid" -o state= 2>/dev/null) =~ [RSDT] ]] || break
			sleep 0.05
		done
	done
}

status() {
	for name in $(names); do
		if running "$name"; then echo "$name: process $(<"$dir/$name.pid")"; else echo "$name: ended, see $dir/$name.log"; fi
	done
	if running a || running b || running c; then "$bin/coordinator" get members --server "$urls" --token-file "$dir/token"; fi
}

# stop ends the replicas first, so that they can hand their shards back to the coordinators.
stop() {
	local group name
	for group in '^r' '^[abc]$'; do
		for name in $(names | grep "$group"); do
			! running "$name" || kill -TERM "$(<"$dir/$name.pid")"
		done
		for name in $(names | grep "$group"); do
			for ((i = 0; i < 400; i++)); do
				running "$name" || break
				sleep 0.1
			done
			! running "$name" || kill -KILL "$(<"$dir/$name.pid")"
			rm "$dir/$name.pid"
		done
	done
}

case ${1:-} in
start)
	shift
	if [[ $# -gt 0 ]]; then start "$@"; else start "${all[@]}"; fi
	;;
kill) shift && killed "$@" ;;
replicas) replicas "${2:?how many}" ;;
status) status ;;
stop) stop ;;
*)
	sed -n '2,/^set/{/^#/p}' "$0" | cut -c3-
	exit 2
	;;
esac
