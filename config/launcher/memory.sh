# shellcheck shell=bash
# Divides the memory of the machine or container among the heap of a server, its network buffers and
# RocksDB, and bounds its threads. All sizes are in MB.
unknown_memory=1048576

# for_control_groups ROOT CONTROLLER FUNCTION: calls the function with the folder of this process's control
# group (v1 or v2), and of each group above it.
for_control_groups() {
  local controllers path folder
  [[ -r $1/proc/self/cgroup ]] || return 0
  while IFS=: read -r _ controllers path; do
    case ,$controllers, in
      ,,) folder=$1/sys/fs/cgroup ;;
      *,"$2",*) folder=$1/sys/fs/cgroup/$2 ;;
      *) continue ;;
    esac
    # A container may know the path of its group on the host only, and sees the group as the root.
    path=${path%/}
    [[ -d $folder$path ]] || path=
    while "$3" "$folder$path" && [[ -n $path ]]; do path=${path%/*}; done
  done <"$1/proc/self/cgroup"
}

# find_memory [ROOT]: puts the memory that this process may use into `memory`: that of the machine, or
# the smallest limit of its control groups. Where neither can be read, it is plenty.
find_memory() {
  local root=${1:-} value
  memory=$unknown_memory
  { read -r _ value _ <"$root/proc/meminfo"; } 2>/dev/null || return 0
  memory=$((value / 1024))
  for_control_groups "$root" memory apply_memory_limit
}

# memory.high counts as a limit, because the kernel throttles a group above it until it stands still.
apply_memory_limit() {
  local file value
  for file in memory.max memory.high memory.limit_in_bytes; do
    value=max
    { read -r value <"$1/$file"; } 2>/dev/null || true
    [[ $value == max ]] || ((value / 1048576 >= memory)) || memory=$((value / 1048576))
  done
}

# find_processors [ROOT]: puts the number of processors that the JVM would count into `processors`.
find_processors() {
  local option
  processors=$({ OMP_NUM_THREADS='' OMP_THREAD_LIMIT='' nproc || getconf _NPROCESSORS_ONLN; } 2>/dev/null) || processors=1
  for_control_groups "${1:-}" cpu apply_processor_quota
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${LEME_JAVA_OPTS:-}; do
    [[ ! $option =~ ^-XX:ActiveProcessorCount=([1-9][0-9]*)$ ]] || processors=${BASH_REMATCH[1]}
  done
}

apply_processor_quota() {
  local quota=max period=100000
  {
    read -r quota period <"$1/cpu.max" \
      || { read -r quota <"$1/cpu.cfs_quota_us" && read -r period <"$1/cpu.cfs_period_us"; }
  } 2>/dev/null || true
  [[ $quota != [1-9]* ]] || ((quota >= processors * period)) || processors=$(((quota + period - 1) / period))
}

# megabytes NAME SIZE: assigns a size of the JVM's options, such as 2g. Leaves others to the JVM.
megabytes() {
  [[ $2 =~ ^([1-9][0-9]*)([kKmMgGtT]?)$ ]] || return 0
  local bytes=${BASH_REMATCH[1]} unit=${BASH_REMATCH[2]} larger
  for larger in kKmMgGtT mMgGtT gGtT tT; do [[ $unit != ["$larger"] ]] || bytes=$((bytes << 10)); done
  printf -v "$1" %d $((bytes >> 20))
}

# add_options OPTION...: adds them to `own_options` without quotes, and for a file of options its content.
add_options() {
  local option file
  for option; do
    file=${option#@} && file=${file#-XX:VMOptionsFile=}
    [[ $file == "$option" || ! -f $file || ! -r $file ]] || option=$(sed 's/#.*//' <"$file")
    own_options+=" ${option//[\"\']/}"
  done
}

# Puts the maximum heap, initial heap and young generation that the user's options ask for into
# `own_heap`, `own_initial` and `own_young`, or 0. Reads the variables in the JVM's order.
find_own_heap() {
  local option own_options='' ram=0 percent=0 initial_percent=0
  own_heap=0 own_initial=0 own_young=0
  # shellcheck disable=SC2086 # options are words
  add_options ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${LEME_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}
  for option in $own_options; do
    case $option in
      -Xmx*) megabytes own_heap "${option#-Xmx}" ;;
      -Xms*) megabytes own_initial "${option#-Xms}" ;;
      -Xmn*) megabytes own_young "${option#-Xmn}" ;;
      -XX:NewSize=*) megabytes own_young "${option#*=}" ;;
      -XX:MaxHeapSize=*) megabytes own_heap "${option#*=}" ;;
      -XX:InitialHeapSize=* | -XX:MinHeapSize=*) megabytes own_initial "${option#*=}" ;;
      -XX:MaxRAM=*) megabytes ram "${option#*=}" ;;
      -XX:MaxRAMPercentage=*) [[ ! $option =~ =([1-9][0-9]*) ]] || percent=${BASH_REMATCH[1]} ;;
      -XX:InitialRAMPercentage=*) [[ ! $option =~ =([1-9][0-9]*) ]] || initial_percent=${BASH_REMATCH[1]} ;;
    esac
  done
  ((own_heap > 0 || ram + percent == 0)) || own_heap=$(((ram > 0 ? ram : memory) * (percent > 0 ? percent : 25) / 100))
  ((own_initial > 0)) || own_initial=$(((ram > 0 ? ram : memory) * initial_percent / 100))
}

# limit_free_heap MIN MAX: in percent. The JVM would refuse one of the limits beside a user's value of the other.
limit_free_heap() {
  [[ ${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-}${LEME_JAVA_OPTS:-}${_JAVA_OPTIONS:-} == *HeapFreeRatio* ]] \
    || words+=("-XX:MinHeapFreeRatio=$1" "-XX:MaxHeapFreeRatio=$2")
}

# size_server MAIN-CLASS YOUNG: adds to `words` the sizes that fit into `memory`. YOUNG is the usual
# limit of the young generation. Sets `processor_limit` if there are more processors than fit.
size_server() {
  local young=$2 own_heap own_initial own_young heap half rest processors most
  # Classes, compiled code, compilers, threads, and the pages of programs that are in use.
  local jvm_itself=160 initial=80
  heap=$((memory * 7 / 16 < 1280 ? memory * 7 / 16 : 1280))
  # Under load a member needs as much beside its heap as in it. A gateway caches objects in the heap.
  if [[ $1 == *StoreMain ]]; then
    half=$(((memory - jvm_itself) / 2))
    ((half >= heap)) || heap=$((half > memory / 3 ? half : memory / 3))
    ((memory == unknown_memory || memory / 32 <= heap)) || heap=$((memory / 32 < 16384 ? memory / 32 : 16384))
  fi
  find_own_heap
  if ((own_heap > 0 || own_initial > heap)); then
    heap=$((own_heap > 0 ? own_heap : own_initial))
    ((heap + jvm_itself < memory)) \
      || say "a heap of $heap MB does not fit beside the JVM into the $memory MB of this machine or" \
        "container: the kernel may kill the server"
  fi
  ((heap / 3 >= young)) || young=$((heap / 3))
  # A gateway with enough memory collects less often.
  local gateway=0
  [[ $1 != *GatewayMain && $1 != *LemeMain ]] || gateway=1
  ((!gateway || heap < 768)) || young=$((young * 3 / 2))
  # Only G1 collects the old generation without a long pause. Servers for tests don't optimize, and
  # would pay too much for its write barriers.
  if ((gateway && heap >= 768)) && [[ ${LEME_JAVA_OPTS:-} != *TieredStopAtLevel* ]]; then
    words+=("@$parts/large-gateway.options")
    # Leaves room for the young generation, and for the garbage between two markings. HeapGrowth applies
    # the minimum only while markings are frequent.
    [[ ${LEME_JAVA_OPTS:-} =~ \+Use(Serial|Parallel)GC ]] || limit_free_heap 40 100
    # Under load all of the young generation is resident, and a member alone has 48 MB of it.
    gateway=0 young=$((heap / 12 > young ? heap / 12 : young))
    # What a start leaves alive would reach the threshold for markings of a smaller heap.
    initial=112
  fi
  # One thread would pause a member for seconds to collect a large heap.
  find_processors ''
  if [[ $1 == *StoreMain ]] && ((heap >= 2048 && processors >= 8)); then
    words+=(-XX:-UseSerialGC -XX:+UseG1GC -XX:MaxGCPauseMillis=10)
    young=$((heap / 8))
  fi
  words+=("-XX:MaxHeapSize=${heap}m" "-XX:MaxNewSize=${young}m")
  if ((own_initial == 0 && own_young == 0)); then
    # The JVM would begin with a 64th of the memory, which on a large machine is the whole heap.
    words+=("-XX:InitialHeapSize=$((heap < initial ? heap : initial))m")
    # The serial collector resizes the young generation only in a full collection, which a member rarely has.
    [[ $1 != *StoreMain ]] || ((young < 64 || heap < 192)) || words+=(-XX:NewSize=48m)
    # A gateway's survivor spaces keep their first size, a sixth of the largest young generation, while eden grows.
    ((!gateway || heap < 80)) || words+=("-XX:NewSize=$((young / 2))m" -XX:InitialSurvivorRatio=3)
  fi

  # The collector, the compilers, Netty and Leme's own pools all have threads for each processor, whose
  # stacks and buffers take 8 MB outside the heap.
  most=$((heap / 160 > 4 ? heap / 160 : 4))
  ((processors <= most)) || processors=$most processor_limit=$most
  ((processors <= 2)) || jvm_itself=$((jvm_itself + 8 * (processors - 2)))

  # NativeBudget divides the rest among network buffers and RocksDB.
  rest=$((memory - heap - jvm_itself))
  words+=("-Dleme.store.nativeMegabytes=$((rest > 0 ? rest : 0))")
  # Netty would make two pools for each processor, each of at least 4 MB.
  if ((memory <= 1024)); then
    words+=(-Dio.netty.allocator.numDirectArenas=2)
  elif [[ $1 == *GatewayMain || $1 == *LemeMain ]]; then
    # A gateway's many threads would use them all.
    words+=("-Dio.netty.allocator.numDirectArenas=$((processors > 4 ? processors / 2 : 2))")
  fi
}
