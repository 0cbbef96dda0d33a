"""Writes the same six embeddings in each layout, with NumPy, pyarrow, PyTorch and safetensors. Run it in its folder."""

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
import torch
from safetensors.torch import save_file

# Every float type holds these numbers exactly. The last is subnormal in float16.
x = (np.arange(18.0).reshape(6, 3) - 7) / 4
x[5, 2] = 2.0**-20
y = np.arange(6) % 3

np.savez("half.npz", ids=np.array(list("abcdef")), embeddings=np.asfortranarray(x.astype("f2")), labels=y.astype("i1"))
np.savez_compressed("named.npz", vectors=x.astype("f4"), species=y.astype("i2"))
for name, dtype in {"half": torch.float16, "bfloat": torch.bfloat16, "eight": torch.float8_e4m3fn}.items():
    save_file({"embeddings": torch.tensor(x).to(dtype), "labels": torch.tensor(y)}, f"{name}.safetensors", {"format": "pt"})
save_file({"embeddings": torch.tensor(x)}, "alone.safetensors")


def table(kind: pa.DataType, dtype: str) -> pa.Table:
    return pa.table({"label": y, "e": pa.array(list(x.astype(dtype)), kind)})


pq.write_table(table(pa.list_(pa.float16()), "f2"), "half.parquet", row_group_size=4)
pq.write_table(table(pa.list_(pa.float32(), 3), "f4"), "fixed.parquet")
with pa.ipc.new_stream("large.arrow", (large := table(pa.large_list(pa.float64()), "f8")).schema) as stream:
    stream.write_table(large, max_chunksize=4)
tensors = pa.table({"e": pa.FixedShapeTensorArray.from_numpy_ndarray(x.astype("f2")), "label": y})
with pa.ipc.new_file("tensor.arrow", tensors.schema, options=pa.ipc.IpcWriteOptions(compression="zstd")) as file:
    file.write_table(tensors, max_chunksize=4)
coded = table(pa.list_(pa.float32()), "f4").set_column(0, "label", pa.array(list("abcabc")).dictionary_encode())
with pa.ipc.new_file("categories.arrow", coded.schema, options=pa.ipc.IpcWriteOptions(compression="lz4")) as file:
    file.write_table(coded, max_chunksize=2)
np.savez("texts.npz", embeddings=x, labels=np.array(list("abcabc")))

mixed = pa.table(
    {
        "tokens": [[1, 2], [3, 4], [5]],
        "gaps": [None, [1.0, None], [3.0, 4.0]],
        "words": [["a"], ["b"], ["c"]],
        "a": [[1], [2], [3]],
        "a1": [7, 8, 9],
        "kind": [0, 1, 0],
        "e": [[1, 2], [3, 4], [5, 6]],
    }
)
pq.write_table(mixed, "mixed.parquet")
with pa.ipc.new_file("mixed.arrow", mixed.schema) as file:
    file.write_table(mixed, max_chunksize=1)
