package molecule

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/num/quat"
	"gonum.org/v1/gonum/spatial/r3"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file converts between frames [n·3·atoms] and coordinates [n·(3·atoms − 6)] on the host. graph.go has the same on a device.

// position returns that of an atom in a frame.
func position(frame []float64, atom int) r3.Vec {
	return r3.Vec{X: frame[axes*atom], Y: frame[axes*atom+1], Z: frame[axes*atom+2]}
}

func setPosition(frame []float64, atom int, v r3.Vec) {
	copy(frame[axes*atom:], []float64{v.X, v.Y, v.Z})
}

// Measure returns the coordinates of frames.
func (m *Molecule) Measure(frames []float64) (coordinates []float64) {
	for frame := range slices.Chunk(frames, axes*len(m.atoms)) {
		u := m.measureDihedrals(frame)
		_, _, torsions := m.split(u)
		for place := len(m.atoms) - 1; place >= firstTorsion; place-- {
			k := place - firstTorsion
			if partner := m.partners[place]; partner != 0 {
				torsions[k] += m.partnerSign(place) * torsions[partner-firstTorsion]
			}
			torsions[k] = m.cuts[k] + interval.Modulo(torsions[k]-m.cuts[k], 2*math.Pi)
		}
		coordinates = append(coordinates, u...)
	}
	return coordinates
}

// measureDihedrals returns the coordinates of one frame with dihedrals in place of torsions.
func (m *Molecule) measureDihedrals(frame []float64) []float64 {
	u := make([]float64, m.CountCoordinates())
	bonds, angles, dihedrals := m.split(u)
	along, normals := make([]r3.Vec, len(m.atoms)), make([]r3.Vec, len(m.atoms))
	for place := firstBond; place < len(m.atoms); place++ {
		parent := m.parents[place]
		bond := r3.Sub(position(frame, m.atoms[place]), position(frame, m.atoms[parent]))
		bonds[place-firstBond] = r3.Norm(bond)
		along[place] = r3.Scale(1/max(r3.Norm(bond), tiny), bond)
		if place >= firstAngle {
			normals[place] = r3.Cross(along[parent], along[place])
			angles[place-firstAngle] = math.Atan2(r3.Norm(normals[place]), -r3.Dot(along[parent], along[place]))
		}
		if place >= firstTorsion {
			before := normals[max(parent, firstAngle)] // The second atom has no plane, so its children take that of the third.
			dihedrals[place-firstTorsion] = math.Atan2(r3.Dot(before, along[place]), r3.Dot(before, normals[place]))
		}
	}
	return u
}

// A pose is the position of an atom, with the direction of its bond and the normal of the plane of its angle.
type pose struct{ at, along, normal r3.Vec }

// place returns the poses for the coordinates of one frame, by their places.
func (m *Molecule) place(u []float64) []pose {
	bonds, angles, torsions := m.split(u)
	poses, dihedrals := make([]pose, len(m.atoms)), make([]float64, len(m.atoms))
	poses[firstBond] = pose{r3.Vec{X: bonds[0]}, r3.Vec{X: 1}, r3.Vec{Z: 1}}
	for place := firstAngle; place < len(m.atoms); place++ {
		if place >= firstTorsion {
			dihedrals[place] = torsions[place-firstTorsion] - m.partnerSign(place)*dihedrals[m.partners[place]]
		}
		parent := poses[m.parents[place]]
		across := r3.Cross(parent.normal, parent.along)
		sin, cos := math.Sincos(dihedrals[place])
		outward, normal := r3.Add(r3.Scale(cos, across), r3.Scale(sin, parent.normal)), r3.Sub(r3.Scale(cos, parent.normal), r3.Scale(sin, across))
		sin, cos = math.Sincos(angles[place-firstAngle])
		along := r3.Sub(r3.Scale(sin, outward), r3.Scale(cos, parent.along))
		poses[place] = pose{r3.Add(parent.at, r3.Scale(bonds[place-firstBond], along)), along, normal}
	}
	return poses
}

// Embed is the inverse of [Molecule.Measure]. Its frames are centred, and their first bond and angle have one orientation.
func (m *Molecule) Embed(coordinates []float64) (frames []float64) {
	frame := make([]float64, axes*len(m.atoms))
	for u := range slices.Chunk(coordinates, m.CountCoordinates()) {
		poses, shift := m.place(u), position(m.centre, 0)
		for _, p := range poses {
			shift = r3.Sub(shift, r3.Scale(1/float64(len(poses)), p.at))
		}
		for place, p := range poses {
			setPosition(frame, m.atoms[place], r3.Add(p.at, shift))
		}
		frames = append(frames, frame...)
	}
	return frames
}

// logVolumeOfRotations is the part of [Molecule.LogVolume] that no coordinate changes: all rotations have the measure 8π², and centring
// shrinks the volume of the positions relative to one atom.
func (m *Molecule) logVolumeOfRotations() float64 {
	return math.Log(8*math.Pi*math.Pi) - axes*math.Log(float64(len(m.atoms)))/2
}

// LogVolume returns the logarithm of the volume of centred frames, in all orientations, for a unit volume around the coordinates of one frame.
func (m *Molecule) LogVolume(u []float64) float64 {
	bonds, angles, _ := m.split(u)
	sum := m.logVolumeOfRotations()
	for _, bond := range bonds {
		sum += 2 * math.Log(bond)
	}
	for _, angle := range angles {
		sum += math.Log(math.Sin(angle))
	}
	return sum
}

// PullBack converts an energy of frames to that of their coordinates, which includes −LogVolume. It takes the energies [n] and the gradients
// at the result of [Molecule.Embed], changes the energies in place, and returns the gradients for the coordinates.
func (m *Molecule) PullBack(coordinates, energies, gradients []float64) []float64 {
	rank, dim := m.CountCoordinates(), axes*len(m.atoms)
	slopes := make([]float64, len(coordinates))
	for i := range energies {
		u := coordinates[i*rank:][:rank]
		energies[i] -= m.LogVolume(u)
		m.pullBackGradient(slopes[i*rank:][:rank], u, gradients[i*dim:][:dim])
	}
	return slopes
}

// pullBackGradient writes the slopes of one frame. A coordinate moves all descendants of its atom as a rigid body, so its slope is their
// summed gradient along the bond, or their torque about an axis through the parent.
func (m *Molecule) pullBackGradient(slopes, u, gradient []float64) {
	poses := m.place(u)
	bonds, angles, _ := m.split(u)
	ofBonds, ofAngles, ofTorsions := m.split(slopes)
	sums, torques := make([]r3.Vec, len(poses)), make([]r3.Vec, len(poses)) // The torques are about 0.
	for place := len(poses) - 1; place >= firstBond; place-- {
		own, parent := position(gradient, m.atoms[place]), m.parents[place]
		sum, torque := r3.Add(sums[place], own), r3.Add(torques[place], r3.Cross(poses[place].at, own))
		sums[parent], torques[parent] = r3.Add(sums[parent], sum), r3.Add(torques[parent], torque)
		torque = r3.Sub(torque, r3.Cross(poses[parent].at, sum))
		ofBonds[place-firstBond] = r3.Dot(sum, poses[place].along) - 2/bonds[place-firstBond]
		if place >= firstAngle {
			ofAngles[place-firstAngle] = -r3.Dot(torque, poses[place].normal) - 1/math.Tan(angles[place-firstAngle])
		}
		if place >= firstTorsion {
			ofTorsions[place-firstTorsion] += r3.Dot(torque, poses[parent].along)
			if partner := m.partners[place]; partner != 0 {
				ofTorsions[partner-firstTorsion] -= m.partnerSign(place) * ofTorsions[place-firstTorsion]
			}
		}
	}
}

// Turn rotates one frame about the centre. The rotation is uniformly random and follows from the frame's numbers, so equal frames stay equal.
func (m *Molecule) Turn(frame []float64) {
	seed := uint64(0)
	for _, v := range frame {
		seed = rng.Uint64(seed, rng.Augment, uint64(math.Float32bits(float32(v))), 0, 0)
	}
	z := rng.New(seed, rng.Augment, 0, 1).Normals(quaternionDim)
	q := quat.Number{Real: z[0], Imag: z[1], Jmag: z[2], Kmag: z[3]}
	rotation, centre := r3.Rotation(quat.Scale(1/quat.Abs(q), q)), position(m.centre, 0)
	for atom := range m.atoms {
		setPosition(frame, atom, r3.Add(centre, rotation.Rotate(r3.Sub(position(frame, atom), centre))))
	}
}

// Mirror returns the mirror images of frames of dim numbers, for one frame in every so many. The others stay.
func Mirror(frames []float64, dim, every int) []float64 {
	out := slices.Clone(frames)
	for at := 0; at < len(out); at += axes {
		if at/dim%every == 0 {
			out[at], out[at+1] = out[at+1], out[at]
		}
	}
	return out
}
