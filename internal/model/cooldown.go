package model

import "slices"

// SetCooldown gives a model in training its optimizer.cooldown, two steps. Learners that are made afterwards follow it. It writes nothing if
// the model has that cooldown already, so replicas that share the model of their leader may call it at the same time.
func SetCooldown(m *Model, span []int) {
	if slices.Equal(m.Config.Optimizer.Cooldown, span) {
		return
	}
	m.Config.SetCooldown(span)
	m.Steps = min(m.Steps, span[1])
	m.data.Optimizer.Cooldown = span
	m.chains.Spec.Optimizer.Cooldown = span
	m.chains.Spec.Loss.ContrastFrom = m.Config.Loss.ContrastFrom
	m.chains.LastStep = min(m.chains.LastStep, m.Steps)
}
