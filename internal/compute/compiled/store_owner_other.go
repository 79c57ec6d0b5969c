//go:build !unix

package compiled

import "io/fs"

// ownedByUser always returns true: on these systems, folders in the user's own folder belong to the user.
func ownedByUser(fs.FileInfo) bool { return true }
