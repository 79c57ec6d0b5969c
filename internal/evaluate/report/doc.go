// Package report draws a model: the figures and report.html of a run ([Write]), the frames of its animation, and the pictures of the live
// page ([Camera]). recipe.go has what differs between the recipes of package model, and the files of a recipe begin with its name.
package report
