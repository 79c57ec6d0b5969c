package server

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func (c *call) listQuotas() (any, error) {
	var out []api.Quota
	err := c.view(func(st *ledger.State) {
		for _, q := range st.Quotas() {
			out = append(out, quotaOf(st, q))
		}
	})
	return result(list(c, "Quota", out), err)
}

func (c *call) getQuota() (any, error) {
	var out api.Quota
	err := c.view(func(st *ledger.State) { out = quotaOf(st, st.Quota(c.r.PathValue("owner"))) })
	return result(out, err)
}

func (c *call) putQuota() (any, error) {
	var in api.PutQuota
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	c.deed.Details = in
	owner := c.r.PathValue("owner")
	quota := ledger.Quota{Owner: owner, Experiments: in.Experiments, Replicas: in.Replicas, Bytes: in.Bytes, Share: in.Share}
	if in.Priority != nil {
		quota.Capped, quota.Top = true, *in.Priority
	}
	if _, err := c.apply(ledger.ID{}, ledger.QuotaPut{Quota: quota}); err != nil {
		return nil, err
	}
	return c.getQuota()
}

// quotaOf returns a quota with how much of it the owner uses.
func quotaOf(st *ledger.State, q ledger.Quota) api.Quota {
	used := st.Used(q.Owner)
	out := api.Quota{Meta: api.Kind("Quota"), Owner: q.Owner, Experiments: q.Experiments, Replicas: q.Replicas, Bytes: q.Bytes, Share: q.Share,
		Used: api.Usage{Experiments: used.Experiments, Replicas: used.Replicas, Bytes: used.Bytes}}
	if q.Capped {
		out.Priority = &q.Top
	}
	return out
}

// overQuota describes an experiment that waits for room in its owner's quota.
type overQuota struct {
	id  ledger.ID
	why string
}

// quotaRoom tracks how much of the quotas is left while a plan is made.
type quotaRoom struct {
	quotas map[string]ledger.Quota
	used   map[string]uint32 // replicas wanted by admitted experiments, by owner
	first  map[string]string // the owner's first experiment that waits for room; later ones wait for it
}

func newQuotaRoom(exps []ledger.Experiment, quotas []ledger.Quota) quotaRoom {
	r := quotaRoom{quotas: map[string]ledger.Quota{}, used: map[string]uint32{}, first: map[string]string{}}
	for _, q := range quotas {
		r.quotas[q.Owner] = q
	}
	for i := range exps {
		if admitted(&exps[i]) {
			r.take(&exps[i])
		}
	}
	return r
}

// take subtracts an admitted experiment from its owner's quota.
func (r quotaRoom) take(e *ledger.Experiment) {
	r.used[e.Owner] += e.Wanted()
}

// lacks returns why an experiment cannot be admitted; "" if it can.
func (r quotaRoom) lacks(e *ledger.Experiment) string {
	if first, waits := r.first[e.Owner]; waits {
		return fmt.Sprintf("after %s, which waits for room in the quota of owner %q", first, e.Owner)
	}
	if why := r.quotas[e.Owner].Lacks(r.used[e.Owner], e); why != "" {
		return fmt.Sprintf("for room in the quota of owner %q: %s", e.Owner, why)
	}
	return ""
}

// wait records that an experiment waits, and with it the owner's later ones, so that their order stays. It returns what the experiment
// waits for.
func (r quotaRoom) wait(e *ledger.Experiment) string {
	why := r.lacks(e)
	if _, waits := r.first[e.Owner]; !waits {
		r.first[e.Owner] = e.Name
	}
	return why
}
