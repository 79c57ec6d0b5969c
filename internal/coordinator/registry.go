package coordinator

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// registry holds the leases of the live replicas. It has no clock: the caller passes the time of each event.
type registry struct {
	required string // the only platform that is ever admitted; "": that of the replicas with a lease, or any if there are none
	platform string // of the latest lease, or else required
	rows     string // required rows; "" until a replica has reported what it reads
	ttl      time.Duration
	members  map[string]*leaseHolder
}

// leaseHolder is a replica with its lease.
type leaseHolder struct {
	id          string
	token       uint64
	incarnation uint64
	heard       time.Time
	draining    bool // wants to leave
	rows        string
	platform    string
	awaited     map[string]time.Time // since when replicas of other platforms wait for the end of this lease, by their ids

	rival uint64 // incarnation of another process that wants the same id; 0: none
	beats int    // signs of life since the rival registered
}

func newRegistry(platform string, ttl time.Duration) *registry {
	return &registry{required: platform, platform: platform, ttl: ttl, members: map[string]*leaseHolder{}}
}

// claim checks whether a replica may have a lease, and returns the token of an existing one. The token is 0 if the lease must still be
// written and admitted. A second process with the same id has to wait (transport.ErrNotReady), since the first one may be dead. It is
// refused (transport.ErrFailed) after two signs of life from the first one: a single one may have been sent earlier. A replica with other
// data is also refused (transport.ErrVersion), and for another platform see checkPlatform.
func (r *registry) claim(now time.Time, m transport.Register) (token uint64, err error) {
	if _, err := transport.ParseToken(m.Replica); err != nil {
		return 0, err
	}
	if err := r.checkPlatform(now, m); err != nil {
		return 0, err
	}
	if r.rows != "" && m.Rows != "" && !rowset.ChecksumsAgree(m.Rows, r.rows) {
		return 0, fmt.Errorf("%w: replica %s reads other data than the training: %s, want %s: copy the same files to every machine, or submit the experiment without --dir, which uploads them",
			transport.ErrVersion, m.Replica, m.Rows, r.rows)
	}
	if old := r.members[m.Replica]; old != nil {
		if old.incarnation != m.Incarnation && now.Sub(old.heard) < r.ttl {
			if old.rival != m.Incarnation {
				old.rival, old.beats = m.Incarnation, 0
			}
			if old.beats >= 2 {
				return 0, fmt.Errorf("%w: replica %s already works in another process: give this one another --id", transport.ErrFailed, m.Replica)
			}
			return 0, fmt.Errorf("%w: another replica %s is alive", transport.ErrNotReady, m.Replica)
		}
		if old.incarnation == m.Incarnation { // the answer with its lease was lost
			old.heard = now
			return old.token, nil
		}
	}
	return 0, nil
}

// checkPlatform returns an error unless a replica has the platform of all that hold a lease. It has to wait (transport.ErrNotReady) while
// they may be dead or want to leave, and is refused (transport.ErrVersion) when one that stays has been heard of in the meantime.
func (r *registry) checkPlatform(now time.Time, m transport.Register) (err error) {
	if r.required != "" && m.Platform != r.required {
		return refusePlatform(m, r.required)
	}
	refused := false
	for _, holder := range r.members {
		if holder.platform == m.Platform {
			continue
		}
		since, waits := holder.awaited[m.Replica]
		switch {
		case !waits:
			holder.awaited[m.Replica] = now
		case !holder.draining && holder.heard.Sub(since) > replica.Heartbeat/2: // An earlier sign of life may have been on its way.
			refused = true
		}
		err = fmt.Errorf("%w: replica %s of another platform still holds a lease", transport.ErrNotReady, holder.id)
	}
	if !refused {
		return err
	}
	for _, holder := range r.members {
		delete(holder.awaited, m.Replica)
	}
	return refusePlatform(m, r.platform)
}

// refusePlatform returns the error for a replica that does not have the wanted platform.
func refusePlatform(m transport.Register, want string) error {
	if has, want := replica.VersionOf(m.Platform), replica.VersionOf(want); has != want {
		return fmt.Errorf("%w: %s", transport.ErrVersion, replica.OtherVersion(m.Replica, has, want))
	}
	return fmt.Errorf("%w: replica %s is %q, want %q: the numbers would differ", transport.ErrVersion, m.Replica, m.Platform, want)
}

// admit begins a lease. The first one sets the required data.
func (r *registry) admit(now time.Time, m transport.Register, token uint64) {
	r.platform = m.Platform
	if r.rows == "" || rowset.ChecksumExtends(m.Rows, r.rows) { // a cut of an earlier version lacks the full checksum
		r.rows = m.Rows
	}
	r.members[m.Replica] = &leaseHolder{id: m.Replica, token: token, incarnation: m.Incarnation, heard: now, rows: m.Rows,
		platform: m.Platform, awaited: map[string]time.Time{}}
}

// require sets the required data, and returns the replicas that read other data. If rows lacks the full checksum, that of the replicas
// is kept.
func (r *registry) require(rows string) (others []string) {
	if !rowset.ChecksumExtends(r.rows, rows) {
		r.rows = rows
	}
	for id, m := range r.members {
		if m.rows != "" && !rowset.ChecksumsAgree(m.rows, r.rows) {
			others = append(others, id)
		}
	}
	return others
}

// beat renews the lease with a token; for an unknown token the error is transport.ErrStale.
func (r *registry) beat(now time.Time, token uint64) (*leaseHolder, error) {
	for _, m := range r.members {
		if m.token == token {
			m.heard = now
			m.beats++
			return m, nil
		}
	}
	return nil, fmt.Errorf("%w: lease %d is over", transport.ErrStale, token)
}

// expire ends the leases that were not renewed in time, and returns them.
func (r *registry) expire(now time.Time) []*leaseHolder {
	var lost []*leaseHolder
	for id, m := range r.members {
		if now.Sub(m.heard) >= r.ttl {
			lost = append(lost, m)
			delete(r.members, id)
		}
	}
	slices.SortFunc(lost, func(a, b *leaseHolder) int { return byID(a.id, b.id) })
	return lost
}

// alive returns the ids of the replicas that have a lease and do not want to leave, in order.
func (r *registry) alive() []string {
	var ids []string
	for _, id := range slices.SortedFunc(maps.Keys(r.members), byID) {
		if !r.members[id].draining {
			ids = append(ids, id)
		}
	}
	r.packProcesses(ids)
	return ids
}

// packProcesses reorders the replicas that share processes: those of one process follow each other, and larger processes come first. Since
// the last replicas are the standbys, the shards are then in as few processes as possible. Replicas that are alone keep their places.
func (r *registry) packProcesses(ids []string) {
	process, size := map[string]string{}, map[string]int{}
	var places []int
	var packed []string
	for i, id := range ids {
		if name := messages.ProcessOf(id, r.members[id].incarnation); name != "" {
			process[id] = name
			size[name]++
			places, packed = append(places, i), append(packed, id)
		}
	}
	slices.SortFunc(packed, func(a, b string) int { // within a process, the shorter id has the lower number
		return cmp.Or(cmp.Compare(size[process[b]], size[process[a]]), byID(process[a], process[b]), cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	})
	for i, place := range places {
		ids[place] = packed[i]
	}
}

// tokens returns the tokens of the leases, by replica.
func (r *registry) tokens() map[string]uint64 {
	tokens := map[string]uint64{}
	for id, m := range r.members {
		tokens[id] = m.token
	}
	return tokens
}

// byID compares ids; it compares numbers by their value.
func byID(a, b string) int {
	na, errA := strconv.Atoi(a)
	nb, errB := strconv.Atoi(b)
	if errA == nil && errB == nil {
		return cmp.Compare(na, nb)
	}
	return cmp.Compare(a, b)
}

// nextStop returns the step up to which all replicas may train from the step at without a new command: the next multiple of one of the
// intervals, the next mark, or the end.
func nextStop(at, end int, intervals, marks []int) int {
	next := end
	for _, every := range intervals {
		if every > 0 {
			next = min(next, (at/every+1)*every)
		}
	}
	for _, mark := range marks {
		if mark > at {
			next = min(next, mark)
		}
	}
	return next
}
