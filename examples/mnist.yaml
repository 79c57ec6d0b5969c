# MNIST at 14 × 14 pixels, from a folder with its four files: a deep energy whose rungs are noise levels.
#
#   coordinator train examples/mnist.yaml --set data.path=/path/to/mnist
#   coordinator sample --run runs/mnist --figure digits.png
#
# The network, levels, rungs, steps and rates follow from the data: `coordinator config explain` shows them. Leave out resize for 28 × 28.
name: mnist
data: {dataset: idx, path: mnist, resize: [14, 14], divide: 255}
tempering: {path: noise}
