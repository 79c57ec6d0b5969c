package replica

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file blames a damaged file of the cache on the replica, and not on the experiment. The replica leaves, the training goes back to
// its last cut, and the file is fetched again when the replica returns.

// findDamage returns an errDamagedCache if one of some errors is about a fetched file, or if another replica is repairing one; else nil.
func (b *bringing) findDamage(errs ...error) error {
	if b == nil {
		return nil
	}
	for hash, path := range b.paths {
		for _, err := range errs {
			changed, is := errors.AsType[*files.ChangedError](err)
			if is && (changed.Path == path || strings.HasPrefix(changed.Path, path+string(filepath.Separator))) {
				return fmt.Errorf("%w: %s %s", errDamagedCache, changed.Path, changed.Problem)
			}
		}
		if b.cache.IsRepairing(hash) { // A mapping of the removed file still has the damage.
			return fmt.Errorf("%w: %s was removed", errDamagedCache, path)
		}
	}
	return nil
}

// verify returns an error if the data have changed under the training.
func (w *worker) verify() (err error) {
	if w.exp.Verify != nil {
		err = w.exp.Verify()
	}
	if damage := w.brought.findDamage(err); damage != nil {
		return damage
	}
	return err
}

// blameCache returns the failure of a command whose error a damaged cache explains, and makes the replica leave; else nil.
func (w *worker) blameCache(err error) *Failure {
	damage := w.brought.findDamage(err)
	if damage == nil {
		damage = w.verify()
	}
	if !errors.Is(damage, errDamagedCache) {
		return nil
	}
	w.damage.Store(&damage)
	return &Failure{Text: damage.Error(), Lost: w.self, BadCard: true}
}

// cacheError returns the error with which the replica leaves after [worker.blameCache]; else nil.
func (w *worker) cacheError() error {
	if damage := w.damage.Load(); damage != nil {
		return *damage
	}
	return nil
}
