# CIFAR-10 at 16 × 16 pixels, from the folder of its binary version: photographs on one core.
#
#   coordinator train examples/cifar10/laptop.yaml --set data.path=/path/to/cifar-10-batches-bin
#
# The covariance, network, levels, rungs and rates follow from the data: `coordinator config explain` shows them.
name: cifar10-laptop
data: {dataset: cifar10, path: cifar-10-batches-bin, resize: [16, 16], dequantise: uniform, divide: 256}
tempering: {path: noise}
