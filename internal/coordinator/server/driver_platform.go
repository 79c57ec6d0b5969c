package server

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// watchPlatform returns [coordinator.Config.Opens]. It adds an event if the replicas of a generation have another platform than those of
// the generation before, or at first than those that made the checkpoint.
func (d *driver) watchPlatform(lead context.Context) func(from int) {
	was := ""
	return func(from int) {
		exp, _ := d.experiment(lead)
		is := coordinator.PlatformOf(exp.Replicas)
		if is == "" { // They are lost already.
			return
		}
		if was == "" {
			was = d.readPlatform(lead, exp.Cuts, from)
		}
		if was != "" && was != is {
			text := fmt.Sprintf("step %d: %s", max(0, from), describeChange(was, is))
			d.log.Warn(text)
			d.remark("platform", text)
		}
		was = is
	}
}

// describeChange says how two platforms differ.
func describeChange(was, is string) string {
	if text := backend.OtherBits(replica.Fingerprint(was), replica.Fingerprint(is)); text != "" {
		return text
	}
	return fmt.Sprintf("the replicas were of version %s, these are of %s: it continues on the same backend", replica.VersionOf(was), replica.VersionOf(is))
}

// readPlatform returns the platform on which the checkpoint of a step was made; "" if it is unknown.
func (d *driver) readPlatform(lead context.Context, cuts []ledger.Cut, step int) string {
	for _, cut := range cuts {
		at := slices.IndexFunc(cut.Parts, func(p ledger.Part) bool { return p.Name == coordinator.PlatformPart })
		if int(cut.Step) != step || at < 0 {
			continue
		}
		platform, err := d.node.Blob(lead, cut.Parts[at].Digest)
		if err != nil {
			d.log.Warn("it is not known on which platform the checkpoint was made", "step", step, "error", err)
		}
		return string(platform)
	}
	return ""
}
