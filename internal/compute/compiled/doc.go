// Package compiled works on the text and the binaries of compiled programs: it declares donated arguments and the precision of
// products, which GoMLX cannot, and stores the binaries in a folder.
package compiled
