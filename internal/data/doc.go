// Package data is the floor of rows as people store them. It has no code of its own; pkg/datasets is its face.
//
// Package tables reads the text of a table, with the cells of package cells. columns finds how each column was recorded, and maps it to a
// smooth coordinate; its Transform is the floor's main type. categorical describes the discrete columns, rules what all rows obey, and
// dependence which rows are copies or neighbours of others. residues has the files of alignments, and rowset what any set of rows has.
//
// The floor belongs to the ground: it may import internal/compute and internal/support, and nothing of pkg.
package data
