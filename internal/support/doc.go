// Package support is the lowest floor: what every subject needs and the standard library lacks. It has no code of its own.
//
// Its main type is advice.Finding, a warning or a refusal as data. Package rng has the random numbers of counters, files the writes that
// are whole or absent, and usertext the text of users. hostmem and runclock describe the machine, and notice reports slow work. certs, owner,
// messages and defaultmux serve the processes of a cluster.
//
// The floor imports nothing else of Kelvin.
package support
