package model

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file tells the user about columns that are too far from 0 for float32, in which chains and networks compute.

// wrongOffset is the distance from 0, in widths, from which float32 has only about a hundred values within a width.
const wrongOffset = 1e5

// noteRounding returns a finding if float32 rounds the states of a model that takes its rows as they are. Below wrongOffset it is a note.
func (ins inspector) noteRounding() []advice.Finding {
	m := ins.model
	if m.table.transform != nil || m.Data.Space.Discrete() {
		return nil
	}
	rows := m.readProbedRows()
	offset := whiten.FindOffset(rows, m.Data.Dim)
	if !offset.Exceeds(whiten.MaxStateOffset) {
		return nil
	}
	isWrong := offset.Exceeds(wrongOffset)
	if m.HasImages() && !HasParticles(m) { // A pixel that hardly varies is no loss.
		isWrong = whiten.FindOffset(rows, 1).Exceeds(wrongOffset)
	}
	size := float32(math.Abs(offset.Centre))
	text := fmt.Sprintf("%s, and float32 rounds it to steps of %.2g",
		ins.describeOffset(offset), math.Nextafter32(size, math.MaxFloat32)-size)
	subtract := advice.Say("subtract that offset from the column in float64, and let the network read the difference")
	return []advice.Finding{advice.Warnf(CodeRounding, "%s", text).WarnIf(isWrong).With(": ", subtract)}
}

// describeStandardising says why a plain energy gets standardised rows, if float32 is a reason; otherwise "".
func (ins inspector) describeStandardising() string {
	m := ins.model
	if asked := m.Config.Data.Standardise; m.Kind() != Plain || asked == nil || !*asked {
		return ""
	}
	offset := whiten.FindOffset(m.pointsOfRows(m.readProbedRows()), m.Data.Dim)
	if !offset.Exceeds(whiten.MaxLayerOffset / 2) { // The defaults have looked at other rows.
		return ""
	}
	return ins.describeOffset(offset) + ", which is too little for float32, so the network gets standardised rows; data.standardise: false gives it the rows as they are"
}

func (ins inspector) describeOffset(o whiten.Offset) string {
	return fmt.Sprintf("%s lies around %.10g and varies by %.2g", columnName(ins.model.Data, o.Column), o.Centre, o.Width)
}
