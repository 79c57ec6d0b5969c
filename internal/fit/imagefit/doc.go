// Package imagefit fits what a model of images needs beside its network: the range of the pixels, the maps of the channels, a scale
// mixture, and the last step from noisy to clean rows.
package imagefit
