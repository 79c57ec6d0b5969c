// Package energy is the floor of all that surrounds a user's network and makes it a density that can be trained. It has no code of its own.
//
// Its main type is that of the parts, models.Energy: most of its packages take an energy and return one. Package domain restricts it to
// bounds, periods or a subspace, flat adds the wall and the blend with a mixture, tails what it delivers far from the rows, and mdn is the base
// of a conditional energy. whiten, regularise and terms change how it learns, and correction makes its negatives on a Student mixture.
// programs compiles it, and potts computes pairwise models without a compiler. probes compares it with the user's own function, and
// farmass searches it for mass far from all rows.
//
// The floor may import internal/fit, the parts of pkg and the ground. It knows no experiment, and makes no training step.
package energy
