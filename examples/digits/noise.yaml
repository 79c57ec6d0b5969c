# Handwritten digits: the recipe of the MNIST example on 8×8 images, which need no download.
#
#   coordinator train examples/digits/noise.yaml
#   coordinator sample --run runs/digits-noise --figure digits.png
name: digits-noise
data:
  dataset: npz
  path: ../data/digits.npz   # from the folder of this file; its attribution is in data/README.md
  array: images              # uint8 [1797, 8, 8], values 0..16
  labels: labels             # only to evaluate the samples: the model does not see them
  test_fraction: 0.2
tempering: {path: noise}
