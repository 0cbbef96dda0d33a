// A CUDA runtime with one card that computes nothing, for tests and benchmarks alone. It is preloaded under the real libtorch for CUDA,
// whose choice of kernels, allocator and errors then run as on a GPU. All downloads are zero, and convolutions need no workspace.
//   HOLLOW_COUNTS=FOLDER  each process leaves its Counts there, in a file named by its id
//   HOLLOW_CAPACITY=N     the bytes of the card; 24 GB by default
//   HOLLOW_FAULT=WORD     old-driver, old-card, busy or full-for-cublas
#include <cuda_runtime_api.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstdlib>
#include <cstring>
#include <map>
#include <mutex>
#include <set>
#include <string>

namespace {

struct Counts {
  std::atomic<long> launches;
  std::atomic<long> peak;             // the most bytes taken from the card
  std::atomic<long> attention_parts;  // the most blocks that have added to one gradient of attention, in any order
  std::atomic<long> launches_aside;   // the kernels on other streams than the default one
};

std::string Variable(const char* name) {
  const char* text = getenv(name);
  return text ? text : "";
}

Counts& OpenCounts() {
  static Counts unseen;
  std::string folder = Variable("HOLLOW_COUNTS");
  if (folder.empty()) return unseen;
  int file = open((folder + "/" + std::to_string(getpid())).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0 || ftruncate(file, sizeof(Counts)) != 0) abort();
  return *static_cast<Counts*>(mmap(nullptr, sizeof(Counts), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0));
}

struct Stretch {
  size_t bytes;
  bool is_pinned;
};

// Never destroyed: libtorch calls in while the process starts and ends.
struct Card {
  std::string fault = Variable("HOLLOW_FAULT");
  size_t capacity = Variable("HOLLOW_CAPACITY").empty() ? 24ul << 30 : std::stoul(Variable("HOLLOW_CAPACITY"));
  Counts& counts = OpenCounts();
  std::mutex gate;
  size_t taken = 0;
  std::map<const char*, Stretch, std::greater<>> memory;
  std::set<const void*> attention_kernels;
};

Card& card() {
  static Card* only = new Card;
  return *only;
}

void* const handle = reinterpret_cast<void*>(&card);  // stands for any object that is never looked into
thread_local cudaError_t last_error = cudaSuccess;
thread_local cudaLaunchConfig_t next_launch;

cudaError_t FailIf(bool fails, cudaError_t error) { return fails ? last_error = error : cudaSuccess; }

cudaError_t Launch() {
  card().counts.launches++;
  return FailIf(card().fault == "old-card", cudaErrorNoKernelImageForDevice);
}

// The host faults if it touches the card's memory.
void* Reserve(size_t bytes, bool is_pinned) {
  void* start = mmap(nullptr, bytes, is_pinned ? PROT_READ | PROT_WRITE : PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  card().memory[static_cast<char*>(start)] = {bytes, is_pinned};
  return start;
}

// cuDNN's list of fitting algorithms, with one entry: the algorithm, its status, its time, its workspace and whether it repeats.
int OneAlgorithm(int* count, void* list) {
  struct Entry {
    int algorithm = 1, status = 0;
    float time = 0;
    size_t workspace = 0;
    int is_deterministic = 1, math = 0, reserved[3] = {};
  };
  *count = 1;
  *static_cast<Entry*>(list) = {};
  return 0;
}

}  // namespace

extern "C" {

// ---- The device

cudaError_t cudaDriverGetVersion(int* version) { return *version = card().fault == "old-driver" ? 11080 : 12090, cudaSuccess; }
cudaError_t cudaGetDeviceCount(int* count) { return *count = 1, FailIf(card().fault == "old-driver", cudaErrorInsufficientDriver); }
cudaError_t cudaGetDevice(int* index) { return *index = 0, cudaSuccess; }
cudaError_t cudaSetDevice(int) { return FailIf(card().fault == "busy", cudaErrorDevicesUnavailable); }
cudaError_t cudaPeekAtLastError() { return last_error; }
cudaError_t cudaGetLastError() {
  cudaError_t error = last_error;
  last_error = cudaSuccess;
  return error;
}

// The limits are those of compute capability 8.6.
cudaError_t cudaGetDeviceProperties(cudaDeviceProp* limits, int) {
  *limits = {};
  strcpy(limits->name, "hollow");
  limits->major = 8;
  limits->minor = 6;
  limits->totalGlobalMem = card().capacity;
  limits->multiProcessorCount = 82;
  limits->warpSize = 32;
  limits->maxThreadsPerBlock = 1024;
  limits->maxThreadsPerMultiProcessor = 1536;
  limits->maxBlocksPerMultiProcessor = 16;
  limits->regsPerBlock = limits->regsPerMultiprocessor = 64 << 10;
  limits->sharedMemPerBlock = 48 << 10;
  limits->sharedMemPerBlockOptin = limits->sharedMemPerMultiprocessor = 99 << 10;
  for (int axis = 0; axis < 3; axis++) {
    limits->maxThreadsDim[axis] = axis < 2 ? 1024 : 64;
    limits->maxGridSize[axis] = axis == 0 ? 0x7fffffff : 0xffff;
  }
  return cudaSuccess;
}

cudaError_t cudaDeviceGetAttribute(int* value, cudaDeviceAttr attribute, int) {
  cudaDeviceProp limits;
  cudaGetDeviceProperties(&limits, 0);
  switch (attribute) {
    case cudaDevAttrComputeCapabilityMajor: *value = limits.major; break;
    case cudaDevAttrComputeCapabilityMinor: *value = limits.minor; break;
    case cudaDevAttrMultiProcessorCount: *value = limits.multiProcessorCount; break;
    case cudaDevAttrWarpSize: *value = limits.warpSize; break;
    case cudaDevAttrMaxGridDimX: *value = limits.maxGridSize[0]; break;
    default: *value = limits.sharedMemPerBlock;
  }
  return cudaSuccess;
}

int cuCtxGetCurrent(void** context) { return *context = handle, 0; }
int cuDevicePrimaryCtxGetState(int, unsigned*, int* is_active) { return *is_active = 1, 0; }

// ---- Memory

cudaError_t cudaMalloc(void** start, size_t bytes) {
  std::lock_guard lock(card().gate);
  if (card().fault == "busy") return FailIf(true, cudaErrorDevicesUnavailable);
  if (bytes > card().capacity - card().taken) return FailIf(true, cudaErrorMemoryAllocation);
  *start = Reserve(bytes, false);
  card().taken += bytes;
  if (long(card().taken) > card().counts.peak) card().counts.peak = card().taken;
  return cudaSuccess;
}

cudaError_t cudaHostAlloc(void** start, size_t bytes, unsigned) {
  std::lock_guard lock(card().gate);
  return *start = Reserve(bytes, true), cudaSuccess;
}

cudaError_t cudaFree(void* start) {
  std::lock_guard lock(card().gate);
  if (auto freed = card().memory.extract(static_cast<char*>(start))) {
    card().taken -= freed.mapped().is_pinned ? 0 : freed.mapped().bytes;
    munmap(start, freed.mapped().bytes);
  }
  return cudaSuccess;
}

cudaError_t cudaFreeHost(void* start) { return cudaFree(start); }
cudaError_t cudaMemGetInfo(size_t* free, size_t* all) { return *all = card().capacity, *free = *all - card().taken, cudaSuccess; }

cudaError_t cudaPointerGetAttributes(cudaPointerAttributes* found, const void* pointer) {
  std::lock_guard lock(card().gate);
  *found = {};
  auto below = card().memory.lower_bound(static_cast<const char*>(pointer));
  if (below != card().memory.end() && pointer < below->first + below->second.bytes)
    found->type = below->second.is_pinned ? cudaMemoryTypeHost : cudaMemoryTypeDevice;
  return cudaSuccess;
}

cudaError_t cudaMemcpy(void* to, const void*, size_t bytes, cudaMemcpyKind kind) {
  if (kind == cudaMemcpyDeviceToHost) memset(to, 0, bytes);
  return kind == cudaMemcpyDeviceToDevice ? Launch() : cudaSuccess;
}

cudaError_t cudaMemcpyAsync(void* to, const void* from, size_t bytes, cudaMemcpyKind kind, cudaStream_t) {
  return cudaMemcpy(to, from, bytes, kind);
}

cudaError_t cudaMemsetAsync(void*, int, size_t, cudaStream_t) { return Launch(); }

// ---- Kernels

void** __cudaRegisterFatBinary(void*) { return static_cast<void**>(malloc(sizeof(void*))); }

void __cudaRegisterFunction(void**, const char* kernel, char*, const char* name) {
  if (strstr(name, "fmha_cutlassB")) card().attention_kernels.insert(kernel);
}

unsigned __cudaPushCallConfiguration(dim3 grid, dim3 block, size_t shared, cudaStream_t stream) {
  next_launch = {grid, block, shared, stream};
  return 0;
}

int __cudaPopCallConfiguration(dim3* grid, dim3* block, size_t* shared, cudaStream_t* stream) {
  *grid = next_launch.gridDim;
  *block = next_launch.blockDim;
  *shared = next_launch.dynamicSmemBytes;
  *stream = next_launch.stream;
  return 0;
}

cudaError_t cudaLaunchKernel(const void* kernel, dim3 grid, dim3, void**, size_t, cudaStream_t stream) {
  card().counts.launches_aside += stream != nullptr;
  if (card().attention_kernels.count(kernel) && grid.x > card().counts.attention_parts) card().counts.attention_parts = grid.x;
  return Launch();
}

cudaError_t cudaLaunchKernelExC(const cudaLaunchConfig_t*, const void*, void**) { return Launch(); }

cudaError_t cudaFuncGetAttributes(cudaFuncAttributes* found, const void*) {
  *found = {};
  found->maxThreadsPerBlock = 1024;
  found->ptxVersion = found->binaryVersion = 86;
  return cudaSuccess;
}

cudaError_t cudaOccupancyMaxActiveBlocksPerMultiprocessorWithFlags(int* blocks, const void*, int, size_t, unsigned) {
  return *blocks = 2, cudaSuccess;
}

cudaError_t cudaDeviceGetStreamPriorityRange(int* least, int* greatest) { return *least = 0, *greatest = -5, cudaSuccess; }
cudaError_t cudaStreamCreateWithPriority(cudaStream_t* made, unsigned, int) { return *made = cudaStream_t(malloc(1)), cudaSuccess; }
cudaError_t cudaStreamIsCapturing(cudaStream_t, cudaStreamCaptureStatus* status) { return *status = {}, cudaSuccess; }

// ---- cuBLAS and cuDNN

int cublasCreate_v2(void** made) {
  const int allocation_failed = 3;
  return *made = handle, card().fault == "full-for-cublas" ? allocation_failed : 0;
}

int cublasLtMatmulAlgoGetHeuristic(void*, void*, void*, void*, void*, void*, void*, int, void*, int* count) { return *count = 1, 0; }

int Succeed() { return 0; }
int Compute() { return Launch(); }
int Create(void** made) { return *made = handle, 0; }
int Choose(void*, void*, void*, void*, void*, int, int* count, void* list) { return OneAlgorithm(count, list); }
int NeedNoWorkspace(void*, void*, void*, void*, void*, int, size_t* bytes) { return *bytes = 0, 0; }

// Exports a function under further names, whatever the headers declare for these.
#define EXPORT(function, names) asm(".irp name, " names "\n.globl \\name\n.type \\name, @function\n.set \\name, " #function "\n.endr");

EXPORT(Succeed,
       "__cudaRegisterFatBinaryEnd, __cudaUnregisterFatBinary, __cudaRegisterVar, cudaFuncSetAttribute, cudaThreadExchangeStreamCaptureMode,"
       "cudaDeviceSynchronize, cudaStreamSynchronize, cudaStreamWaitEvent, cudaEventRecord, cudaEventRecordWithFlags, cudaEventQuery,"
       "cudaEventSynchronize, cudaEventDestroy, cublasDestroy_v2, cublasSetStream_v2, cublasSetWorkspace_v2, cublasSetMathMode,"
       "cublasGetMathMode, cublasSetPointerMode_v2, cublasGetPointerMode_v2, cudnnSetStream, cudnnSetTensorNdDescriptor,"
       "cudnnSetFilterNdDescriptor, cudnnSetConvolutionNdDescriptor, cudnnSetConvolutionGroupCount, cudnnSetConvolutionMathType,"
       "cudnnDestroyTensorDescriptor, cudnnDestroyFilterDescriptor, cudnnDestroyConvolutionDescriptor")
EXPORT(Compute,
       "cublasSdot_v2, cublasDdot_v2, cublasSgemv_v2, cublasDgemv_v2, cublasSgemm_v2, cublasDgemm_v2, cublasSgemmEx, cublasGemmEx,"
       "cublasSgemmStridedBatched, cublasDgemmStridedBatched, cublasGemmStridedBatchedEx, cublasLtMatmul, cudnnConvolutionForward,"
       "cudnnConvolutionBackwardData, cudnnConvolutionBackwardFilter")
EXPORT(Create, "cudaEventCreateWithFlags, cudnnCreate, cudnnCreateTensorDescriptor, cudnnCreateFilterDescriptor, cudnnCreateConvolutionDescriptor")
EXPORT(Choose, "cudnnGetConvolutionForwardAlgorithm_v7, cudnnGetConvolutionBackwardDataAlgorithm_v7, cudnnGetConvolutionBackwardFilterAlgorithm_v7")
EXPORT(NeedNoWorkspace,
       "cudnnGetConvolutionForwardWorkspaceSize, cudnnGetConvolutionBackwardDataWorkspaceSize, cudnnGetConvolutionBackwardFilterWorkspaceSize")
}
