"""The tasks of the benchmark of learning with wide real rows. Their files are in the folder $KELVIN_DATA.

bsds       bsds/train and bsds/val are those folders of BSDS500/data/images in github.com/BIDS/BSDS500, which make up BSDS300.
miniboone  miniboone/val.npy and test.npy are from data/miniboone of github.com/vsimkus/variational-gibbs-inference. The first one trains.
codes      The 40 numbers in which a small autoencoder describes each digit of train-images-idx3-ubyte. They are kept as codes.npy.
misprints  The rows of digits, in which six numbers of the training rows have lost their decimal point.
sentences  Principal components of the embeddings of all-MiniLM-L6-v2 for comments of Go's standard library. They are computed once, with
           onnxruntime and huggingface_hub, and kept as sentences.npy.

No default may be chosen on these two:

fashion    64 principal components of Fashion-MNIST, from data/fashion/train-images-idx3-ubyte.gz of github.com/zalandoresearch/fashion-mnist,
           as fashion/train-images-idx3-ubyte.gz.
words      40 principal components of the embeddings of the 30,522 word pieces of all-MiniLM-L6-v2, with its unused ones.
"""
import functools
import gzip
import json
import os
import pathlib
import re
import subprocess
from collections.abc import Iterator

import numpy as np
import torch
from numpy.random import Generator
from torch import nn

from benchmarks.learning.shapes import REAL_ROWS, REAL_TEST_ROWS, RealRows, find_file, read_digits
from benchmarks.learning.tasks import Task

PATCHES, TEST_PATCHES = 100_000, 10_000
SENTENCES, TEST_SENTENCES = 11_000, 3000
CODE = 40
ENCODER, WORD_PIECES = "Xenova/all-MiniLM-L6-v2", "sentence-transformers/all-MiniLM-L6-v2"


def read_bsds(rng: Generator) -> list[np.ndarray]:
    """Grey patches of 8×8 pixels, dequantised, without their mean and their last pixel, as in Uria et al. (2013)."""
    from PIL import Image

    parts = []
    for folder, wanted in (("bsds/train", PATCHES), ("bsds/val", TEST_PATCHES)):
        files = sorted(find_file(folder).glob("*.jpg"))
        each = 2 * PATCHES // len(files)
        patches = []
        for file in files:
            windows = np.lib.stride_tricks.sliding_window_view(np.asarray(Image.open(file).convert("L")), (8, 8))
            patches.append(windows[rng.integers(windows.shape[0], size=each), rng.integers(windows.shape[1], size=each)].reshape(each, 64))
        x = (np.concatenate(patches) + rng.random((each * len(files), 64))) / 256
        parts.append(rng.permutation((x - x.mean(1, keepdims=True))[:, :63])[:wanted])
    return parts


def read_miniboone(_: Generator) -> list[np.ndarray]:
    """The rows of Papamakarios et al. (2017), of which only those for validation and for tests are public here."""
    return [np.load(find_file(f"miniboone/{part}.npy")) for part in ("val", "test")]


def find_sentences() -> Iterator[str]:
    """The plain sentences in the comments of Go's standard library, one for each ending."""
    root = pathlib.Path(subprocess.check_output(["go", "env", "GOROOT"], text=True).strip())
    endings = set()
    for file in sorted(str(file) for file in (root / "src").rglob("*.go") if "testdata" not in str(file)):
        for block in re.findall(r"(?:^[ \t]*// .*\n)+", pathlib.Path(file).read_text(errors="ignore"), re.M):
            for sentence in re.split(r"(?<=[.!?])\s+", " ".join(re.sub(r"(?m)^[ \t]*// ", "", block).split())):
                ending = re.sub(r"[^a-z]", "", sentence.lower())[-24:]
                if re.fullmatch(r"[A-Z][A-Za-z ,;'-]{25,80}[.!?]", sentence) and ending not in endings:
                    endings.add(ending)
                    yield sentence


def tokenise(sentence: str, vocabulary: dict[str, int]) -> list[int]:
    """The longest word pieces of a sentence of ASCII letters."""
    ids = [vocabulary["[CLS]"]]
    for word in re.findall(r"[a-z]+|[^a-z ]", sentence.lower()):
        prefix = ""
        while word:
            n = next(n for n in range(len(word), 0, -1) if prefix + word[:n] in vocabulary)
            ids.append(vocabulary[prefix + word[:n]])
            word, prefix = word[n:], "##"
    return [*ids, vocabulary["[SEP]"]]


def embed_sentences() -> np.ndarray:
    """All 384 principal components of the normalised embeddings. The last three have only their rounding errors."""
    import onnxruntime
    from huggingface_hub import hf_hub_download

    vocabulary = json.loads(pathlib.Path(hf_hub_download(ENCODER, "tokenizer.json")).read_text())["model"]["vocab"]
    model, sentences = onnxruntime.InferenceSession(hf_hub_download(ENCODER, "onnx/model.onnx")), list(find_sentences())
    ids = [tokenise(sentences[i], vocabulary) for i in np.random.default_rng(0).permutation(len(sentences))[: SENTENCES + TEST_SENTENCES]]
    lengths, x = np.array([len(row) for row in ids]), np.zeros((len(ids), 384))
    for length in np.unique(lengths):
        same = np.flatnonzero(lengths == length)
        for part in np.array_split(same, -(-len(same) // 64)):
            tokens = np.array([ids[i] for i in part])
            x[part] = model.run(None, {"input_ids": tokens, "attention_mask": np.ones_like(tokens), "token_type_ids": 0 * tokens})[0].mean(1)
    x /= np.linalg.norm(x, axis=1, keepdims=True)
    x -= x[:SENTENCES].mean(0)
    return (x @ np.linalg.eigh(np.cov(x[:SENTENCES].T))[1][:, ::-1]).astype("float32")


def read_sentences(columns: int, _: Generator) -> list[np.ndarray]:
    kept = pathlib.Path(os.environ.get("KELVIN_DATA", "."), "sentences.npy")
    if not kept.exists():
        np.save(kept, embed_sentences())
    return np.split(np.load(kept)[:, :columns], [SENTENCES])


def encode_digits() -> np.ndarray:
    """Trains the autoencoder on the training rows alone, and returns the codes of these and of the test rows."""
    torch.manual_seed(0)
    images = np.fromfile(find_file("train-images-idx3-ubyte"), "u1", offset=16).reshape(-1, 784)
    x = torch.tensor(images[: REAL_ROWS + REAL_TEST_ROWS]) / 255
    encoder = nn.Sequential(nn.Linear(784, 256), nn.SiLU(), nn.Linear(256, CODE))
    decoder = nn.Sequential(nn.Linear(CODE, 256), nn.SiLU(), nn.Linear(256, 784))
    adam = torch.optim.Adam([*encoder.parameters(), *decoder.parameters()], 2e-3)
    for _ in range(1500):
        batch = x[torch.randint(REAL_ROWS, (128,))]
        adam.zero_grad()
        nn.functional.binary_cross_entropy_with_logits(decoder(encoder(batch)), batch).backward()
        adam.step()
    with torch.no_grad():
        return np.asarray(encoder(x))


def read_codes(_: Generator) -> list[np.ndarray]:
    kept = pathlib.Path(os.environ.get("KELVIN_DATA", "."), "codes.npy")
    if not kept.exists():
        np.save(kept, encode_digits())
    return np.split(np.load(kept), [REAL_ROWS])


def read_misprints(rng: Generator) -> list[np.ndarray]:
    rows, test = read_digits(rng)
    rows[np.arange(6), 8 * np.arange(6)] *= 100
    return [rows, test]


def keep_principal_components(x: np.ndarray, columns: int, rows: int) -> list[np.ndarray]:
    """So many rows for the training and those for the test, in the largest axes of the former."""
    x = x[: rows + REAL_TEST_ROWS] - x[:rows].mean(0)
    return np.split(x @ np.linalg.eigh(x[:rows].T @ x[:rows])[1][:, -columns:], [rows])


def read_fashion(rng: Generator) -> list[np.ndarray]:
    images = np.frombuffer(gzip.decompress(find_file("fashion/train-images-idx3-ubyte.gz").read_bytes()), "u1", offset=16).reshape(-1, 784)
    return keep_principal_components(rng.permutation(images).astype("f4") / 255, 64, REAL_ROWS)


def read_words(rng: Generator) -> list[np.ndarray]:
    from huggingface_hub import hf_hub_download
    from safetensors.numpy import load_file

    x = load_file(hf_hub_download(WORD_PIECES, "model.safetensors"))["embeddings.word_embeddings.weight"]
    return keep_principal_components(rng.permutation(x), 40, len(x) - REAL_TEST_ROWS)


TASKS: dict[str, Task] = {
    "bsds": RealRows(read_bsds),
    "codes": RealRows(read_codes),
    "misprints": RealRows(read_misprints),
    "fashion": RealRows(read_fashion),
    "words": RealRows(read_words),
    "miniboone": RealRows(read_miniboone),
    **{f"sentences{columns}": RealRows(functools.partial(read_sentences, columns)) for columns in (64, 256, 384)},
}
