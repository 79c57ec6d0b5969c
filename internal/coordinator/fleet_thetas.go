package coordinator

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/replica"
)

// maxThetaBytes limits the copies of the parameters during one command [replica.Run], since they wait in the memory of the lead and of the coordinator.
const maxThetaBytes = 8 << 20

// passedThetas has the parameters of steps at which the replicas did not stop, see [Fleet.KeepThetaAt].
type passedThetas struct {
	wanted []int             // the steps whose parameters the caller will ask for, in order
	params int               // the number of parameters
	kept   map[int][]float32 // the copies from the last command, by step
}

// KeepThetaAt lets [Fleet.Theta] answer at some steps, in order, even if the replicas have trained beyond them. params is the number of
// parameters. The replicas keep a copy and go on; those of a large model stop. It replaces the steps of an earlier call.
func (f *Fleet) KeepThetaAt(steps []int, params int) {
	f.thetas.wanted, f.thetas.params = slices.Clone(steps), max(1, params)
}

// after returns the wanted steps after a step.
func (p *passedThetas) after(step int) []int {
	first, _ := slices.BinarySearch(p.wanted, step+1)
	return p.wanted[first:]
}

// stops returns the wanted steps after from at which the replicas must stop, since copies of their parameters would exceed maxThetaBytes.
func (p *passedThetas) stops(from int) []int {
	later := p.after(from)
	if len(later) == 0 {
		return later
	}
	return later[min(len(later), maxThetaBytes/4/p.params):]
}

// between returns the wanted steps after from and before to. Step to needs no copy, since the replicas stop there, and an averaging round
// may still change its parameters.
func (p *passedThetas) between(from, to int) []int {
	later := p.after(from)
	n, _ := slices.BinarySearch(later, to)
	return later[:n]
}

// fetchThetas gets the parameters that the lead of group 0 has kept at some steps of the last command, which had the given answers.
func (f *Fleet) fetchThetas(steps []int, groups []replica.GroupAnswer) error {
	p := &f.thetas
	p.kept = map[int][]float32{}
	if len(groups) == 0 || groups[0].Group != 0 || !groups[0].Bulk {
		return nil
	}
	data, err := f.fetch(0)
	if err != nil {
		return err
	}
	made, _ := slices.BinarySearch(steps, f.at+len(groups[0].Reports)+1) // fewer than all after a failure
	all, err := replica.Numbers[float32](data)
	if err != nil || made == 0 || len(all)%made != 0 {
		return fmt.Errorf("coordinator: parameters of the steps %v: %d bytes, want as many float32 for each", steps[:made], len(data))
	}
	for i, step := range steps[:made] {
		p.kept[step] = all[i*len(all)/made : (i+1)*len(all)/made]
	}
	return nil
}
