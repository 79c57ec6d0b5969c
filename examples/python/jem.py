"""A joint classifier and energy (JEM; Grathwohl et al. 2020) of four unequal modes in four dimensions: python jem.py"""

import kelvin
import numpy as np
import torch
import torch.nn.functional as F
from torch import nn

rng = np.random.default_rng(1)
means, weights = rng.normal(size=(4, 4)), [0.5, 0.3, 0.15, 0.05]
x = (means[rng.choice(4, 7000, p=weights)] + 0.35 * rng.normal(size=(7000, 4))).astype("float32")
y = (np.log(weights) - ((x[:, None] - means) ** 2).sum(2) / (2 * 0.35**2)).argmax(1)  # a row's class is its most probable mode


class Joint(nn.Module):
    def __init__(self):
        super().__init__()
        self.logits = nn.Sequential(nn.Linear(4, 64), nn.SiLU(), nn.Linear(64, 64), nn.SiLU(), nn.Linear(64, 4))

    def forward(self, x):
        return -self.logits(x).logsumexp(1)


def classification(model, x, labels):
    return F.cross_entropy(model.logits(x), labels)


torch.manual_seed(0)
net = Joint()
run = kelvin.train(x[:5000], net, labels=y[:5000], loss=classification, out="runs/jem")
run.load_into(net)


def classify(rows):
    return net.logits(torch.tensor(np.asarray(rows, "float32"))).argmax(1).numpy()


accuracy = (classify(x[5000:]) == y[5000:]).mean()
samples = run.sample(4000, seed=1, scans=1000)
shares = np.bincount(classify(samples), minlength=4) / len(samples)
print(f"accuracy {accuracy:.1%}; classes of the samples {shares.round(2)}; {samples.verdict}")
