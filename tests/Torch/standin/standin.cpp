// A stand-in for libtorch_cuda.so, for tests alone. It presents two CUDA devices that have ordinary memory and the CPU's kernels.
// Like CUDA, it refuses operators whose tensors lie on different devices. Unlike CUDA, it counts what each device does.
// It queues work by stream, as streams.h says, and refuses a buffer that two streams use without an order between them.
// It shows nothing of cuDNN, TF32, speed, or the loading of NVIDIA's libraries.
#include <ATen/CPUGeneratorImpl.h>
#include <ATen/Context.h>
#include <ATen/EmptyTensor.h>
#include <ATen/core/Tensor.h>
#include <ATen/core/dispatch/Dispatcher.h>
#include <ATen/detail/CUDAHooksInterface.h>
#include <c10/core/CPUAllocator.h>
#include <c10/core/DeviceGuard.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <torch/library.h>
#include <unistd.h>

#include <atomic>
#include <map>
#include <mutex>

#include "streams.h"

using namespace c10;
using at::Tensor;
using Number = std::atomic<long>;

// Settings and counters. Support/Counters.cs and benchmarks/cards.py have the same layout.
struct Counters {
  Number devices;      // STANDIN_DEVICES: 0 is a machine without a GPU
  Number capacity;     // STANDIN_CAPACITY: the bytes of each device
  Number noise;        // STANDIN_NOISE: 1 spoils a last bit of each large download
  Number large;        // STANDIN_LARGE: the bytes from which a copy is large
  Number touched[2];   // allocations and operators of each device
  Number held[2];      // bytes in use
  Number uploads, downloads;  // large copies
  Number uploaded, downloaded;  // bytes of all copies
  Number halves;       // operators that were given bfloat16
  Number kernel_nanoseconds;
  Number tf32, deterministic, cudnn;  // libtorch's switches at the last download
  Number blocking;     // large copies for which a host would wait: those that say so, and those with pageable memory
  Number generators;   // 1 gives each device its own random numbers, as CUDA does; 0 draws the CPU's
  Number zeros;        // STANDIN_ZEROS: 1 makes all downloads zero
  Number peak[2];      // the most bytes in use
  Number destroyed;    // 1 once the end of the process has destroyed a static object that was made at its first use
  Number product_microseconds;  // STANDIN_PRODUCT_MICROSECONDS: how long a product of two matrices keeps its stream busy
  Number products;     // such products so far; the gradient of a linear loss has two
  Number hung;         // while bit k is set, the products on device k do not end
  Number crowded;      // STANDIN_CROWDED: 1 lets such a product hold up all streams of its device
};

// Further devices share the counters and the generator of the second.
static int SlotOf(DeviceIndex device) { return std::min<int>(device, 1); }

static long Setting(const char* name, long usual) {
  const char* text = getenv(name);
  return text ? atol(text) : usual;
}

// With STANDIN_FOLDER, the counters are a file named by the process's id, which outlives any kind of end.
static Counters& Open() {
  int file = -1;
  if (const char* folder = getenv("STANDIN_FOLDER")) {
    file = open((std::string(folder) + "/" + std::to_string(getpid())).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    TORCH_CHECK(file >= 0 && ftruncate(file, sizeof(Counters)) == 0, "the stand-in cannot write to ", folder);
  }
  int kind = file < 0 ? MAP_PRIVATE | MAP_ANONYMOUS : MAP_SHARED;
  auto& made = *static_cast<Counters*>(mmap(nullptr, sizeof(Counters), PROT_READ | PROT_WRITE, kind, file, 0));
  made.devices = Setting("STANDIN_DEVICES", 2);
  made.capacity = Setting("STANDIN_CAPACITY", 1L << 60);
  made.noise = Setting("STANDIN_NOISE", 0);
  made.large = Setting("STANDIN_LARGE", 4096);
  made.zeros = Setting("STANDIN_ZEROS", 0);
  made.product_microseconds = Setting("STANDIN_PRODUCT_MICROSECONDS", 0);
  made.crowded = Setting("STANDIN_CROWDED", 0);
  return made;
}

static Counters& counters = Open();
static thread_local DeviceIndex current = 0;

extern "C" Counters* standin_counters() { return &counters; }
extern "C" void standin_set_device(int index) { current = index; }

// Of CUDA's runtime. STANDIN_DRIVER is the driver's version; below 12000 it is too old. As with libtorch's allocator, freed memory stays taken.
extern "C" int cudaDriverGetVersion(int* version) { return *version = Setting("STANDIN_DRIVER", 12080), 0; }
extern "C" int cudaGetDeviceCount(int* count) { return *count = counters.devices, Setting("STANDIN_DRIVER", 12080) < 12000 ? 35 : 0; }
extern "C" int cudaSetDevice(int index) { return current = index, 0; }
extern "C" int cudaMemGetInfo(long* free, long* all) {
  return *all = counters.capacity, *free = *all - counters.peak[SlotOf(current)], 0;
}

// Of libtorch's interface for C. A stream's handle is its number.
extern "C" int aoti_torch_get_current_cuda_stream(int device, long* stream) { return *stream = streams::current[device], 0; }
extern "C" int torch_set_current_cuda_stream(long stream, int device) { return streams::current[device] = stream, 0; }
extern "C" int torch_get_cuda_stream_from_pool(bool, int, long* stream) {
  static Number taken;
  return *stream = 1 + taken++ % streams::pool_size, 0;
}

static long ThreadNanoseconds() {
  timespec now;
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return now.tv_sec * 1000000000L + now.tv_nsec;
}

// Counts its own lifetime as work that a GPU would take from the host.
struct KernelTime {
  long began = ThreadNanoseconds();
  ~KernelTime() { counters.kernel_nanoseconds += ThreadNanoseconds() - began; }
};

// ---- Memory

struct Allocation {
  DataPtr host;
  long bytes;
  DeviceIndex device;
  streams::Uses uses{device};
  ~Allocation() { counters.held[SlotOf(device)] -= bytes; }
};

static void Release(void* allocation) { delete static_cast<Allocation*>(allocation); }

// Declares host memory to be memory of the current device.
static DataPtr Adopt(DataPtr host, long bytes) {
  static struct Late { ~Late() { counters.destroyed = 1; } } late;
  static const char* error = getenv("STANDIN_ERROR");  // what every allocation fails with
  TORCH_CHECK(!error, error);
  int slot = SlotOf(current);
  bool fits = counters.held[slot] + bytes <= counters.capacity;
  TORCH_CHECK_WITH(OutOfMemoryError, fits, "CUDA out of memory. Tried to allocate ", bytes, " bytes. GPU ", int(current), " is full.");
  counters.peak[slot] = std::max<long>(counters.peak[slot], counters.held[slot] += bytes);
  counters.touched[slot]++;
  void* address = host.get();
  return {address, new Allocation{std::move(host), bytes, current}, Release, Device(kCUDA, current)};
}

static struct : Allocator {
  DataPtr allocate(size_t bytes) override { return Adopt(GetDefaultCPUAllocator()->allocate(bytes), bytes); }
  void copy_data(void* to, const void* from, size_t bytes) const override { memcpy(to, from, bytes); }
} device_memory;

// Pinned memory is ordinary memory whose stretches are known.
static std::mutex pinned_gate;
static std::map<const char*, size_t> pinned;

static bool IsPinned(const void* address) {
  std::lock_guard lock(pinned_gate);
  auto after = pinned.upper_bound(static_cast<const char*>(address));
  return after != pinned.begin() && address < std::prev(after)->first + std::prev(after)->second;
}

static struct : Allocator {
  DataPtr allocate(size_t bytes) override {
    auto* address = static_cast<char*>(aligned_alloc(64, bytes / 64 * 64 + 64));
    std::lock_guard lock(pinned_gate);
    pinned[address] = bytes;
    auto release = [](void* address) {
      std::lock_guard lock(pinned_gate);
      pinned.erase(static_cast<char*>(address));
      free(address);
    };
    return {address, address, release, Device(kCPU)};
  }
  void copy_data(void* to, const void* from, size_t bytes) const override { memcpy(to, from, bytes); }
} pinned_memory;

// ---- Streams

// Queues a read or a write of a tensor on this thread's stream. It covers all bytes from the tensor's first number to its last.
static const Tensor& Queued(const Tensor& tensor, bool writes) {
  if (!tensor.is_cuda() || tensor.numel() == 0) return tensor;
  long first = tensor.storage_offset(), last = first, size = tensor.element_size();
  for (long axis = 0; axis < tensor.dim(); axis++) last += (tensor.size(axis) - 1) * tensor.stride(axis);
  const char* broken = tensor.storage().data_ptr().cast_context<Allocation>(Release)->uses.Add(first * size, (last + 1) * size, writes);
  TORCH_CHECK(!broken, broken);
  return tensor;
}

static bool Hangs(DeviceIndex device) { return counters.hung >> device & 1; }

static void QueueProduct() {
  counters.products++;
  streams::Occupy(current, std::chrono::microseconds(counters.product_microseconds.load()), Hangs(current));
}

static void AwaitStream(DeviceIndex device) {
  streams::Await(device, counters.crowded, [=] { return Hangs(device); });
}

// ---- Random numbers

static at::Generator& GeneratorOf(DeviceIndex device) {
  static at::Generator own[] = {at::detail::createCPUGenerator(), at::detail::createCPUGenerator()};
  return own[SlotOf(device < 0 ? current : device)];
}

// While it lives, the CPU's kernels draw from the generator of the current device.
struct DeviceDraws {
  DeviceDraws() { Swap(); }
  ~DeviceDraws() { Swap(); }
  static void Swap() {
    at::Generator host = at::detail::getDefaultCPUGenerator(), device = GeneratorOf(current);
    Tensor state = host.get_state();
    host.set_state(device.get_state());
    device.set_state(state);
  }
};

// ---- What libtorch asks about devices

struct Guard : impl::DeviceGuardImplInterface {
  DeviceType type() const override { return kCUDA; }
  DeviceIndex deviceCount() const noexcept override { return counters.devices; }
  Device getDevice() const override { return {kCUDA, current}; }
  void uncheckedSetDevice(Device device) const noexcept override { current = device.has_index() ? device.index() : current; }
  void setDevice(Device device) const override {
    TORCH_CHECK(device.index() < counters.devices, "CUDA error: invalid device ordinal");
    uncheckedSetDevice(device);
  }
  Device exchangeDevice(Device device) const override {
    Device before = getDevice();
    setDevice(device);
    return before;
  }
  static long& StreamOn(Device device) { return streams::current[device.has_index() ? device.index() : current]; }
  Stream getStream(Device device) const override { return Stream(Stream::UNSAFE, device, StreamOn(device)); }
  Stream getDefaultStream(Device device) const override { return Stream(Stream::DEFAULT, device); }
  Stream exchangeStream(Stream stream) const override {
    return Stream(Stream::UNSAFE, stream.device(), std::exchange(StreamOn(stream.device()), stream.id()));
  }
  void record(void**, const Stream&, const DeviceIndex, const EventFlag) const override {}
  void block(void*, const Stream&) const override {}
  bool queryEvent(void*) const override { return true; }
};
C10_REGISTER_GUARD_IMPL(CUDA, Guard);

namespace at {
struct CUDAHooks : CUDAHooksInterface {
  CUDAHooks(CUDAHooksArgs) {}
  void init() const override {}
  bool isBuilt() const override { return true; }
  bool isAvailable() const override { return counters.devices > 0; }
  bool hasCUDA() const override { return counters.devices > 0; }
  int getNumGPUs() const override { return counters.devices; }
  DeviceIndex deviceCount() const override { return counters.devices; }
  DeviceIndex getCurrentDevice() const override { return current; }
  bool hasPrimaryContext(DeviceIndex device) const override { return counters.touched[SlotOf(device)] > 0; }
  const Generator& getDefaultGenerator(DeviceIndex device) const override { return GeneratorOf(device); }
  void deviceSynchronize(DeviceIndex) const override {}
  Allocator* getPinnedMemoryAllocator() const override { return &pinned_memory; }
  bool isPinnedPtr(const void* address) const override { return IsPinned(address); }
};
REGISTER_CUDA_HOOKS(CUDAHooks);
}  // namespace at

// ---- Operators

// A tensor with the layout of another one, over the given memory.
static Tensor Like(const Tensor& model, DataPtr data, DispatchKey key, Allocator* allocator) {
  Storage storage(Storage::use_byte_size_t(), model.storage().nbytes(), std::move(data), allocator, true);
  Tensor made = at::detail::make_tensor<TensorImpl>(std::move(storage), DispatchKeySet(key), model.dtype());
  made.unsafeGetTensorImpl()->set_sizes_and_strides(model.sizes(), model.strides(), model.storage_offset());
  return made;
}

static Tensor SeenByHost(const Tensor& tensor) {
  if (!tensor.is_cuda()) return tensor;
  return Like(tensor, {tensor.storage().mutable_data(), Device(kCPU)}, DispatchKey::CPU, GetDefaultCPUAllocator());
}

static Tensor SeenByDevice(const Tensor& tensor) {
  auto release = [](void* storage) { delete static_cast<Storage*>(storage); };
  DataPtr owner(tensor.storage().mutable_data(), new Storage(tensor.storage()), release, Device(kCPU));
  return Like(tensor, Adopt(std::move(owner), tensor.storage().nbytes()), DispatchKey::CUDA, &device_memory);
}

// Replaces the tensors in an argument or a result, which may be a list.
template <class Replace>
static IValue WithTensors(const IValue& value, Replace replace) {
  if (value.isTensor()) return value.toTensor().defined() ? IValue(replace(value.toTensor())) : value;
  if (!value.isList()) return value;
  auto list = value.toList().copy();
  for (size_t k = 0; k < list.size(); k++) list.set(k, WithTensors(list.get(k), replace));
  return list;
}

// The device of an operator's arguments. As with CUDA, only single numbers and the indices of indexing may lie on the host.
static std::optional<Device> DeviceOf(const FunctionSchema& schema, IValue* arguments) {
  std::optional<Device> found;
  for (size_t k = 0; k < schema.arguments().size(); k++) {
    bool are_indices = schema.arguments()[k].name() == "indices" && schema.name().find("index") != std::string::npos;
    WithTensors(arguments[k], [&](const Tensor& tensor) {
      if (tensor.is_cpu() && (tensor.dim() == 0 || are_indices)) return tensor;
      TORCH_CHECK(!found || *found == tensor.device(), "Expected all tensors to be on the same device, but found ", *found, " and ",
                  tensor.device(), " in ", schema.name());
      found = tensor.device();
      counters.halves += tensor.scalar_type() == kBFloat16;
      return tensor;
    });
  }
  for (size_t k = 0; k < schema.arguments().size(); k++) {
    if (!arguments[k].isDevice()) continue;
    found = arguments[k].toDevice();
    arguments[k] = Device(kCPU);
  }
  return found;
}

static bool ChangesOnlyLayout(const FunctionSchema& schema) {
  const AliasInfo* alias = schema.returns().empty() ? nullptr : schema.returns()[0].alias_info();
  return (alias && !alias->isWrite()) || schema.name() == "aten::set_" || schema.name() == "aten::resize_";
}

static bool IsWritten(const FunctionSchema& schema, size_t argument) {
  const AliasInfo* alias = schema.arguments()[argument].alias_info();
  return alias && alias->isWrite();
}

// Runs any operator by its kernel for the CPU.
static void RunOnHost(const OperatorHandle& op, Stack* stack) {
  const FunctionSchema& schema = op.schema();
  size_t count = schema.arguments().size(), first = stack->size() - count;
  OptionalDeviceGuard guard(DeviceOf(schema, stack->data() + first));
  counters.touched[SlotOf(current)]++;
  if (ChangesOnlyLayout(schema)) return op.callBoxedForDispatchKey(DispatchKey::CPU, *stack);

  KernelTime time;
  std::optional<DeviceDraws> draws;
  if (counters.generators && op.hasTag(at::Tag::nondeterministic_seeded)) draws.emplace();
  Stack given(stack->begin() + first, stack->end());
  for (size_t k = 0; k < count; k++)
    (*stack)[first + k] = WithTensors(given[k], [&](const Tensor& tensor) { return SeenByHost(Queued(tensor, IsWritten(schema, k))); });
  Stack seen(stack->begin() + first, stack->end());
  op.redispatchBoxed(DispatchKeySet(DispatchKey::CPU), stack);

  // A kernel may have resized an output, which the device's tensor has to follow.
  for (size_t k = 0; k < count; k++) {
    if (!IsWritten(schema, k) || !given[k].isTensor()) continue;
    const Tensor &output = given[k].toTensor(), &written = seen[k].toTensor();
    if (output.sizes() != written.sizes()) SeenByHost(Queued(output.resize_(written.sizes()), true)).copy_(written);
  }
  for (size_t r = first; r < stack->size(); r++) {
    (*stack)[r] = WithTensors((*stack)[r], [&](const Tensor& result) {
      for (size_t k = 0; k < count; k++)
        if (seen[k].isTensor() && seen[k].toTensor().is_same(result)) return given[k].toTensor();
      return Tensor(Queued(SeenByDevice(result), true));
    });
  }
  if (schema.name() == "aten::mm") QueueProduct();
  if (op.hasTag(at::Tag::data_dependent_output)) AwaitStream(current);
}

// Flips the last bit of one number that is not zero, and of another one at the next call.
static void Spoil(Tensor& tensor) {
  static Number calls;
  auto* bytes = static_cast<unsigned char*>(tensor.data_ptr());
  for (long tries = 0; tries < tensor.numel(); tries++) {
    unsigned char* number = bytes + calls++ % tensor.numel() * tensor.element_size();
    if (number[tensor.element_size() - 1] % 128 == 0) continue;
    *number ^= 1;
    return;
  }
}

static Tensor& Copy(Tensor& to, const Tensor& from, bool non_blocking) {
  KernelTime time;
  impl::ExcludeDispatchKeyGuard plain(autograd_dispatch_keyset_with_ADInplaceOrView);
  SeenByHost(Queued(to, true)).copy_(SeenByHost(Queued(from, false)));
  // Even a copy that is not to block does so on its way to pageable memory.
  if (to.is_cpu() && !(non_blocking && IsPinned(to.data_ptr()))) AwaitStream(from.get_device());
  if (from.is_cpu() && !non_blocking) AwaitStream(to.get_device());
  long bytes = to.nbytes();
  bool is_large = bytes >= counters.large;
  if (from.is_cpu() || to.is_cpu()) counters.blocking += is_large && !(non_blocking && IsPinned((to.is_cpu() ? to : from).data_ptr()));
  if (from.is_cpu()) {
    counters.uploads += is_large;
    counters.uploaded += bytes;
  } else if (to.is_cpu()) {
    counters.downloads += is_large;
    counters.downloaded += bytes;
    counters.tf32 = at::globalContext().allowTF32CuDNN() + at::globalContext().allowTF32CuBLAS();
    counters.deterministic = at::globalContext().deterministicCuDNN();
    counters.cudnn = at::globalContext().userEnabledCuDNN();
    if (counters.zeros) to.zero_();
    if (counters.noise && is_large && to.is_floating_point()) Spoil(to);
  }
  return to;
}

static Tensor Empty(IntArrayRef size, std::optional<ScalarType> type, std::optional<Layout>, std::optional<Device> device,
                    std::optional<bool>, std::optional<MemoryFormat> format) {
  OptionalDeviceGuard guard(device);
  return at::detail::empty_generic(size, &device_memory, DispatchKeySet(DispatchKey::CUDA), dtype_or_default(type), format);
}

static Tensor EmptyStrided(IntArrayRef size, IntArrayRef stride, std::optional<ScalarType> type, std::optional<Layout>,
                           std::optional<Device> device, std::optional<bool>) {
  OptionalDeviceGuard guard(device);
  return at::detail::empty_strided_generic(size, stride, &device_memory, DispatchKeySet(DispatchKey::CUDA), dtype_or_default(type));
}

TORCH_LIBRARY_IMPL(aten, CUDA, library) {
  SetAllocator(kCUDA, &device_memory);
  library.impl("empty.memory_format", Empty);
  library.impl("empty_strided", EmptyStrided);
  library.impl("copy_", Copy);
  for (const OperatorName& name : Dispatcher::singleton().getAllOpNames()) {
    auto op = Dispatcher::singleton().findOp(name);
    bool is_missing = op && op->hasKernelForDispatchKey(DispatchKey::CPU) && !op->hasKernelForDispatchKey(DispatchKey::CUDA);
    if (is_missing && name.name.rfind("aten::", 0) == 0)
      library.impl(toString(name).c_str(), torch::CppFunction::makeFromBoxedFunction<&RunOnHost>());
  }
}
