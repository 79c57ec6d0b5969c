"""Prints another program for the stand-in to run: rewrite.py dry|rounded PROGRAM.mlir

dry computes nothing, so that only the host's work remains. rounded rounds the factors of the products and convolutions that
allow TF32, as tensor cores do. Kelvin's self-tests are never dry.
"""
import re
import sys

TENSOR = r"tensor<[^>]*>"


def dry(code: str) -> str:
    """States come back as they were: a result is the next argument of its type, unless it is a short vector. Others are constants."""
    head = re.search(r"func\.func @main.*", code)[0]
    arguments, results = head.split("->")
    unused, lines, names, types = re.findall(rf"(%\S+): ({TENSOR})", arguments), [], [], re.findall(TENSOR, results)
    for i, type_ in enumerate(types):
        dims, _, element = type_[len("tensor<"):-1].rpartition("x")
        if len(dims) > 2 and (same := [at for at, (_, other) in enumerate(unused) if other == type_]):
            names.append(unused[same[0]][0])
            unused = unused[same[0] + 1:]
            continue
        value = {"f": "0.5", "b": "0.5", "i1": "false"}.get(element if element == "i1" else element[0], "0")
        lines.append(f"%c{i} = stablehlo.constant dense<{value}> : tensor<{element}>")
        lines.append(f"%r{i} = stablehlo.broadcast_in_dim %c{i}, dims = [] : (tensor<{element}>) -> {type_}")
        names.append(f"%r{i}")
    return "\n".join(["module @dry {", head, *lines, f"return {', '.join(names)} : {', '.join(types)}", "}}"])


def rounded(code: str) -> str:
    def product(m: re.Match[str]) -> str:
        out, operation, a, b, middle, type_a, type_b = m.groups()
        if "precision HIGH>" not in middle:
            return m[0]
        factors = [f"%{name}{out} = stablehlo.reduce_precision {x}, format = e8m10 : {type_}\n" for name, x, type_ in (("a", a, type_a), ("b", b, type_b))]
        return f'{"".join(factors)}%{out} = "stablehlo.{operation}"(%a{out}, %b{out}){middle}: ({type_a}, {type_b})'

    return re.sub(rf'%(\w+) = "stablehlo.(dot_general|convolution)"\((%\w+), (%\w+)\)(.*?): \(({TENSOR}), ({TENSOR})\)', product, code, flags=re.S)


if __name__ == "__main__":
    how, text = sys.argv[1], open(sys.argv[2]).read()
    print(text if how == "dry" and text.startswith("module @self_test") else {"dry": dry, "rounded": rounded}[how](text))
