// Package cells has the cells of a table as its file writes them ([Sheet]), and their dates and times as numbers ([TimeFormat]).
package cells
