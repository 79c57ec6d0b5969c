package chaos

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// Kind is a kind of fault.
type Kind string

// The kinds. Processes that are killed, ended or cut off come back after Fault.Hold.
const (
	KillReplica       Kind = "kill replica"
	KillReplicas      Kind = "kill half of the replicas"
	KillFollower      Kind = "kill follower"
	KillLeader        Kind = "kill leader"
	KillLeaderReplica Kind = "kill leader and replica"
	KillCoordinators  Kind = "kill all coordinators"
	CrashReplica      Kind = "kill replica as it ends and starts"
	CrashLeader       Kind = "kill leader as it ends and starts"
	LoseReplica       Kind = "lose a replica's machine" // the other processes do not notice that its connections have ended
	LoseLeader        Kind = "lose the leader's machine"
	FreezeReplica     Kind = "freeze replica" // SIGSTOP
	FreezeFollower    Kind = "freeze follower"
	FreezeLeader      Kind = "freeze leader"
	EndReplica        Kind = "end replica" // SIGTERM
	EndLeader         Kind = "end leader"
	CutReplica        Kind = "cut off replica" // from all others
	CutFollower       Kind = "cut off follower"
	CutLeader         Kind = "cut off leader"
	PartLeader        Kind = "part leader from followers" // replicas still reach all of them
	MuteLeader        Kind = "mute leader"                // it receives messages from the followers, but they receive none from it
	Delay             Kind = "delay everything"
	Narrow            Kind = "narrow replica" // to a few hundred kilobytes a second
	Reset             Kind = "reset connections"
	Abandon           Kind = "half-open connections"
	RestoreFollower   Kind = "restore follower's disk" // from a copy that was made Fault.Hold earlier
	RestoreLeader     Kind = "restore leader's disk"
	RestoreAlone      Kind = "restore a disk, others away" // only a coordinator that was away knows how old the copy is
	ExpireFollower    Kind = "expire follower's certificate"
	ExpireLeader      Kind = "expire leader's certificate"
	JumpReplica       Kind = "jump replica's clock"
	JumpFollower      Kind = "jump follower's clock"
	JumpLeader        Kind = "jump leader's clock"
	BreakCard         Kind = "break a card" // for good; its process is started again at once
	HangCard          Kind = "hang a card"
)

// The faults of the disk with the leader's blobs. They last until another coordinator leads, and then for Fault.Hold.
const (
	FillLeaderDisk     Kind = "fill leader's disk"
	UseLeaderInodes    Kind = "use up leader's inodes"
	ReadOnlyLeaderDisk Kind = "make leader's disk read-only"
)

// diskKinds need mount namespaces.
var diskKinds = []Kind{FillLeaderDisk, UseLeaderInodes, ReadOnlyLeaderDisk}

// The partial partitions. They last until the training has made new steps, and at least for Fault.Hold.
const (
	BreakFollowers       Kind = "break follower-follower"
	BreakLeaderFollower  Kind = "break leader-follower"
	BreakReplicaLeader   Kind = "break replica-leader"
	BreakReplicaFollower Kind = "break replica-follower"
	BreakReplicasLeader  Kind = "break all replicas-leader"
	SplitReplicas        Kind = "split replicas" // each reaches only one follower, and these do not reach each other
)

// singleLinks break one link, and linkKinds are all partial partitions. They need three coordinators, and are in no deck.
var (
	singleLinks = []Kind{BreakFollowers, BreakLeaderFollower, BreakReplicaLeader, BreakReplicaFollower}
	linkKinds   = append(slices.Clip(singleLinks), BreakReplicasLeader, SplitReplicas)
)

// Way says in which directions a link is broken.
type Way int

// The directions. Forward is from the first process in the name of the kind to the second.
const (
	BothWays Way = iota
	Forward
	Backward
)

// kinds lists all kinds, in the order of reports.
var kinds = []Kind{
	KillReplica, KillReplicas, KillFollower, KillLeader, KillLeaderReplica, KillCoordinators, CrashReplica, CrashLeader, LoseReplica, LoseLeader,
	FreezeReplica, FreezeFollower, FreezeLeader, EndReplica, EndLeader, CutReplica, CutFollower, CutLeader, PartLeader, MuteLeader,
	Delay, Narrow, Reset, Abandon, RestoreFollower, RestoreLeader, RestoreAlone, ExpireFollower, ExpireLeader, JumpReplica, JumpFollower, JumpLeader,
	FillLeaderDisk, UseLeaderInodes, ReadOnlyLeaderDisk,
}

// cardKinds need [ClusterConfig.Cards], and are in no deck.
var cardKinds = []Kind{BreakCard, HangCard}

// Fault is one fault of a plan.
type Fault struct {
	Kind Kind
	Gap  int           // training steps after the end of the last fault
	Hold time.Duration // time until the fault is undone
	Pick uint64        // selects one of the possible processes
	Link Link          // for Delay and Narrow
	Way  Way           // of a partial partition
	Jump time.Duration // of a clock, in whole seconds; negative: it is set back
	// InEvaluation waits for a new checkpoint of the experiment's evaluation instead of Gap steps. The evaluation must last that long.
	InEvaluation bool
}

func (f Fault) String() string {
	if f.InEvaluation {
		return fmt.Sprintf("%s for %v, in the evaluation", f.Kind, f.Hold.Round(time.Millisecond))
	}
	return fmt.Sprintf("%s for %v, %d steps later", f.Kind, f.Hold.Round(time.Millisecond), f.Gap)
}

// Deck says how often each kind happens, relative to the others.
type Deck map[Kind]int

// Commonest has each of the most common kinds once, and those that make a coordinator forget or refuse. It needs certificates.
var Commonest = Deck{
	KillReplica: 1, KillFollower: 1, KillLeader: 1, FreezeReplica: 1, FreezeLeader: 1, CutLeader: 1, Delay: 1, KillCoordinators: 1,
	RestoreAlone: 1, ExpireLeader: 1,
}

// Everything has every kind. It needs certificates, mount namespaces, and programs whose clocks can jump.
var Everything = Deck{
	KillReplica: 4, KillReplicas: 2, KillFollower: 2, KillLeader: 4, KillLeaderReplica: 2, KillCoordinators: 1, LoseReplica: 2, LoseLeader: 2,
	FreezeReplica: 3, FreezeFollower: 1, FreezeLeader: 3, EndReplica: 2, EndLeader: 2, CutReplica: 2, CutFollower: 1, CutLeader: 3,
	PartLeader: 2, MuteLeader: 1, Delay: 2, Narrow: 1, Reset: 2, Abandon: 2, CrashReplica: 1, CrashLeader: 1,
	RestoreFollower: 2, RestoreLeader: 2, RestoreAlone: 1, ExpireFollower: 1, ExpireLeader: 2, JumpReplica: 1, JumpFollower: 1, JumpLeader: 2,
	FillLeaderDisk: 1, UseLeaderInodes: 1, ReadOnlyLeaderDisk: 1,
}

// Plan draws n faults. Like a deck of cards, all kinds are used before they are shuffled again, so that none is left out. No Hold is longer
// than maxDuration, which must be longer than a second. Equal arguments give equal plans.
func Plan(seed uint64, deck Deck, n int, maxDuration time.Duration) []Fault {
	random := rand.New(rand.NewPCG(seed, 7))
	var cards []Kind
	for kind, times := range deck {
		cards = append(cards, slices.Repeat([]Kind{kind}, times)...)
	}
	slices.Sort(cards) // a map has no order
	between := func(shortest, longest time.Duration) time.Duration {
		return shortest + time.Duration(random.Int64N(int64(longest-shortest)))
	}
	var faults []Fault
	for i := range n {
		at := i % len(cards)
		if at == 0 {
			random.Shuffle(len(cards), func(a, b int) { cards[a], cards[b] = cards[b], cards[a] })
		}
		f := Fault{Kind: cards[at], Gap: 10 + random.IntN(100), Pick: random.Uint64()}
		switch word, _, _ := strings.Cut(string(f.Kind), " "); word {
		case "freeze":
			f.Hold = between(time.Second, min(30*time.Second, maxDuration))
		case "cut", "part", "mute", "lose", "delay", "narrow", "restore", "expire", "jump", "fill", "use", "make":
			f.Hold = between(time.Second, min(10*time.Second, maxDuration))
		case "kill", "end":
			f.Hold = between(0, min(3*time.Second, maxDuration))
		}
		low := between(5*time.Millisecond, 50*time.Millisecond)
		switch f.Kind {
		case JumpReplica, JumpFollower, JumpLeader:
			f.Jump = jump(random)
		case Delay:
			f.Link = Link{Delay: low, Jitter: low / 2}
		case Narrow:
			f.Link = Link{Rate: 100_000 + random.IntN(400_000)}
		}
		faults = append(faults, f)
	}
	return faults
}

// jump draws how far a clock jumps: between a minute and three years, forwards or backwards, all magnitudes equally often.
func jump(random *rand.Rand) time.Duration {
	const minJump, maxJump = time.Minute, 3 * 365 * 24 * time.Hour
	d := time.Duration(float64(minJump) * math.Pow(float64(maxJump)/float64(minJump), random.Float64())).Truncate(time.Second)
	if random.IntN(2) == 0 {
		return -d
	}
	return d
}
