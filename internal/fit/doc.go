// Package fit is the floor of the densities that are fitted to rows on the host, without a network: the references of ladders, the bases of
// models, and the controls of an evaluation. It has no code of its own.
//
// Its main type is em.Mixture, which package em fits. mixturefit searches its size for plain rows, and tablefit for tables with categories
// and gaps. normals and students evaluate, condition and draw from the results, and importance weighs such draws. imagefit does the like for
// images. baseline and detection are the controls. fitonce keeps a fit from being made twice, in a process and among replicas.
//
// The floor may import the parts of pkg and the ground.
package fit
