//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// strike makes a fault happen. heal undoes it; whom names the affected processes.
func (c *Cluster) strike(ctx context.Context, f Fault) (whom string, heal func() error, err error) {
	leader, followers, err := c.roles(ctx)
	if err != nil {
		return "", nil, err
	}
	c.mu.Lock()
	c.expired = (f.Kind == JumpLeader || f.Kind == JumpFollower) && f.Jump > joinLife
	c.mu.Unlock()
	follower := leader
	if len(followers) > 0 {
		follower = followers[f.Pick%uint64(len(followers))]
	}
	first := int(f.Pick / 8 % uint64(len(c.Replicas)))
	replica := c.Replicas[first]
	half := slices.Concat(c.Replicas[first:], c.Replicas[:first])[:max(1, len(c.Replicas)/2)]
	n := c.Network
	healed := func() error {
		n.Heal()
		return nil
	}
	switch f.Kind {
	case KillReplica:
		return kill(replica)
	case KillReplicas:
		return kill(half...)
	case KillFollower:
		return kill(follower.Place)
	case KillLeader:
		return kill(leader.Place)
	case KillLeaderReplica:
		return kill(leader.Place, replica)
	case KillCoordinators:
		var all []*Place
		for _, co := range c.Coordinators {
			all = append(all, co.Place)
		}
		return kill(all...)
	case CrashReplica:
		return crash(replica, f.Pick)
	case CrashLeader:
		return crash(leader.Place, f.Pick)
	case LoseReplica:
		n.Isolate(replica.Name)
		return lost(n, replica)
	case LoseLeader:
		n.Isolate(leader.Name)
		return lost(n, leader.Place)
	case FreezeReplica:
		return replica.Name, replica.Thaw, replica.Freeze()
	case FreezeFollower:
		return follower.Name, follower.Thaw, follower.Freeze()
	case FreezeLeader:
		return leader.Name, leader.Thaw, leader.Freeze()
	case EndReplica:
		return end(replica)
	case EndLeader:
		return end(leader.Place)
	case CutReplica:
		n.Isolate(replica.Name)
		return replica.Name, healed, nil
	case CutFollower:
		n.Isolate(follower.Name)
		return follower.Name, healed, nil
	case CutLeader:
		n.Isolate(leader.Name)
		return leader.Name, healed, nil
	case PartLeader:
		for _, other := range followers {
			n.Part(leader.Name, other.Name)
		}
		return leader.Name, healed, nil
	case MuteLeader:
		for _, other := range followers {
			n.Set(leader.Name, other.Name, Link{Drop: true})
		}
		return leader.Name, healed, nil
	case BreakFollowers:
		return breakLink(n, followers[0].Name, followers[1].Name, f.Way), healed, nil
	case BreakLeaderFollower:
		return breakLink(n, leader.Name, follower.Name, f.Way), healed, nil
	case BreakReplicaLeader:
		return breakLink(n, replica.Name, leader.Name, f.Way), healed, nil
	case BreakReplicaFollower:
		return breakLink(n, replica.Name, follower.Name, f.Way), healed, nil
	case SplitReplicas:
		breakLink(n, followers[0].Name, followers[1].Name, f.Way)
		for i, r := range c.Replicas {
			breakLink(n, r.Name, followers[i%2].Name, f.Way)
		}
		fallthrough
	case BreakReplicasLeader:
		for _, r := range c.Replicas {
			breakLink(n, r.Name, leader.Name, f.Way)
		}
		return "all replicas", healed, nil
	case Delay:
		n.Set(Any, Any, f.Link)
		return "everybody", healed, nil
	case Narrow:
		n.Set(replica.Name, Any, f.Link)
		n.Set(Any, replica.Name, f.Link)
		return replica.Name, healed, nil
	case Reset:
		hit := []string{replica.Name, leader.Name, follower.Name}[f.Pick/64%3]
		n.Reset(hit)
		return hit, healed, nil
	case Abandon:
		hit := []string{replica.Name, leader.Name, follower.Name}[f.Pick/64%3]
		n.Abandon(hit)
		return hit, healed, nil
	case RestoreFollower:
		return c.restore(ctx, follower)
	case RestoreLeader:
		return c.restore(ctx, leader)
	case RestoreAlone:
		return c.restoreAlone(ctx, leader, followers)
	case FillLeaderDisk, UseLeaderInodes, ReadOnlyLeaderDisk:
		return c.spoilDisk(ctx, follower, f.Kind)
	case ExpireFollower:
		return c.expire(follower)
	case ExpireLeader:
		return c.expire(leader)
	case BreakCard, HangCard:
		return c.spoilCard(ctx, replica, int(f.Pick)%c.cfg.Cards, f.Kind)
	case JumpReplica:
		return shift(replica, f.Jump)
	case JumpFollower:
		return shift(follower.Place, f.Jump)
	case JumpLeader:
		return shift(leader.Place, f.Jump)
	}
	return "", nil, fmt.Errorf("chaos: fault %q is not known", f.Kind)
}

// breakLink drops what two processes send each other, and returns the name of the link.
func breakLink(n *Network, a, b string, way Way) string {
	switch way {
	case Forward:
		n.Set(a, b, Link{Drop: true})
		return a + " to " + b
	case Backward:
		return breakLink(n, b, a, Forward)
	}
	n.Part(a, b)
	return a + " and " + b
}

// kill kills processes; heal starts them again.
func kill(places ...*Place) (whom string, heal func() error, err error) {
	for i, p := range places {
		if whom += p.Name; i < len(places)-1 {
			whom += " "
		}
		err = errors.Join(err, p.Kill())
	}
	return whom, func() (err error) {
		for _, p := range places {
			err = errors.Join(err, p.Start())
		}
		return err
	}, err
}

// crash kills a process during its shutdown, and the next ones during their start, at moments that pick selects. heal starts it again.
func crash(p *Place, pick uint64) (whom string, heal func() error, err error) {
	const window = 200 * time.Millisecond // about as long as either takes; any other moment must do no harm either
	random := rand.New(rand.NewPCG(pick, 0))
	for _, begin := range []func() error{p.Ask, p.Start, p.Start} {
		if err := begin(); err != nil {
			return "", nil, err
		}
		time.Sleep(time.Duration(random.Int64N(int64(window))))
		if err := p.Kill(); err != nil {
			return "", nil, err
		}
	}
	return p.Name, p.Start, nil
}

// lost isolates a process and kills it. heal lets the others notice this, and starts it again.
func lost(n *Network, p *Place) (whom string, heal func() error, err error) {
	whom, start, err := kill(p)
	return whom, func() error {
		n.Heal()
		return start()
	}, err
}

// grace is the longest time for a process to end after it was asked to.
const grace = 40 * time.Second

// end asks a process to end; heal waits until it has ended, and starts it again.
func end(p *Place) (whom string, heal func() error, err error) {
	err = p.Ask()
	return p.Name, func() error {
		code, err := p.Wait(grace)
		if err == nil && code != 0 && code != preempted {
			err = fmt.Errorf("chaos: %s was asked to end, and did with exit code %d", p.Name, code)
		}
		return errors.Join(err, p.Start())
	}, err
}

// The exit codes after which a program may be started again.
const (
	permanent = 42 // only after a jump of a clock, see Cluster.ended
	temporary = 75
	preempted = 143
)

// roles returns the leader and the followers.
func (c *Cluster) roles(ctx context.Context) (leader *Coordinator, followers []*Coordinator, err error) {
	ctx, cancel := context.WithTimeout(ctx, answers)
	defer cancel()
	for {
		build, err := c.client.Build(ctx)
		if err != nil {
			return nil, nil, fmt.Errorf("chaos: who leads: %w", err)
		}
		for _, co := range c.Coordinators {
			if co.Name == build.Leader {
				leader = co
			} else {
				followers = append(followers, co)
			}
		}
		if leader != nil {
			return leader, followers, nil
		}
		followers = nil
		select {
		case <-ctx.Done():
			return nil, nil, fmt.Errorf("chaos: there is no leader: %w", ctx.Err())
		case <-time.After(look):
		}
	}
}

// answers is the longest time until the coordinators answer after the end of a fault.
const answers = 15 * time.Second
