//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// copyDisk copies the data of a coordinator as they are at one moment, as an image of its disk has them.
func (c *Cluster) copyDisk(co *Coordinator) (err error) {
	if co.Running() {
		if err := co.Freeze(); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, co.Thaw()) }()
	}
	image := c.path(co.Name + ".image")
	return errors.Join(os.RemoveAll(image), os.CopyFS(image, os.DirFS(c.path(co.Name))))
}

// putBack replaces the disk of a coordinator that does not run by the last copy of it.
func (c *Cluster) putBack(co *Coordinator) error {
	if err := os.RemoveAll(c.path(co.Name)); err != nil {
		return err
	}
	return os.Rename(c.path(co.Name+".image"), c.path(co.Name))
}

// restore copies the disk of a coordinator. heal puts the copy in its place, while the others are there.
func (c *Cluster) restore(ctx context.Context, co *Coordinator) (whom string, heal func() error, err error) {
	return co.Name, func() error {
		return errors.Join(co.Kill(), c.putBack(co), co.Start(), c.complete(ctx))
	}, errors.Join(c.complete(ctx), c.copyDisk(co)) // two of three disks may not be lost together
}

// restoreAlone lets one coordinator acknowledge, together with the leader, what the third does not see. Then its disk goes back to a copy,
// and it meets the third while the leader is away: these two are a majority, and neither knows what was acknowledged.
func (c *Cluster) restoreAlone(ctx context.Context, leader *Coordinator, followers []*Coordinator) (whom string, heal func() error, err error) {
	if len(followers) != 2 {
		return "", nil, fmt.Errorf("chaos: %q wants three coordinators", RestoreAlone)
	}
	old, away := followers[0], followers[1]
	asides, _ := filepath.Glob(filepath.Join(c.path(old.Name), "raft-went-back-*"))
	before := len(asides) // of earlier faults
	if err := errors.Join(c.complete(ctx), old.Kill(), c.copyDisk(old), old.Start(), c.complete(ctx)); err != nil {
		return "", nil, err
	}
	if err := until(ctx, away.Name+" writes down that "+old.Name+" has started", func() bool { return c.remembers(away, old) }); err != nil {
		return "", nil, err
	}
	if err := away.Kill(); err != nil {
		return "", nil, err
	}
	return old.Name + " " + away.Name + " " + leader.Name, func() error {
		if err := errors.Join(old.Kill(), leader.Kill(), c.putBack(old), old.Start(), away.Start()); err != nil {
			return err
		}
		// It learns from the third that its disk went back, and has no vote.
		err := until(ctx, old.Name+" learns that its disk went back", func() bool {
			aside, _ := filepath.Glob(filepath.Join(c.path(old.Name), "raft-went-back-*"))
			return len(aside) > before
		})
		return errors.Join(err, leader.Start(), c.complete(ctx))
	}, nil
}

// remembers reports whether a coordinator has written down the last start of another one.
func (c *Cluster) remembers(witness, other *Coordinator) bool {
	var seen map[string]struct{ Start string }
	var life struct{ Starts []string }
	for path, into := range map[string]any{filepath.Join(witness.Name, "witnessed.json"): &seen, filepath.Join(other.Name, "life.json"): &life} {
		if text, err := os.ReadFile(c.path(path)); err != nil || json.Unmarshal(text, into) != nil {
			return false
		}
	}
	return len(life.Starts) > 0 && seen[other.Name].Start == life.Starts[len(life.Starts)-1]
}

// complete waits until every coordinator answers, votes, and has what the leader has.
func (c *Cluster) complete(ctx context.Context) error {
	var lacking api.Member
	err := until(ctx, "all coordinators are complete", func() bool {
		for _, co := range c.Coordinators {
			members, err := co.Client.Members(ctx)
			if err != nil || len(members.Items) != len(c.Coordinators) {
				return false
			}
			for _, m := range members.Items {
				if !m.Healthy || m.Role != api.Voter {
					lacking = m
					return false
				}
			}
		}
		return true
	})
	if err != nil {
		return fmt.Errorf("%w; last incomplete member: %s, %s, %q", err, lacking.Name, lacking.Role, lacking.Message)
	}
	return nil
}

// until waits for a condition.
func until(ctx context.Context, what string, is func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for !is() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("chaos: wait until %s: %w", what, ctx.Err())
		case <-time.After(look):
		}
	}
	return nil
}
