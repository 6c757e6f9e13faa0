// Written by `make bundle`.
#include "bundled_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char file_0[] = {
#embed "../../../labs/courses/elastic-scaling.md"
};

static const unsigned char file_1[] = {
#embed "../../../labs/courses/mongodb-at-scale.md"
};

static const unsigned char file_2[] = {
#embed "../../../labs/courses/on-call.md"
};

static const unsigned char file_3[] = {
#embed "../../../labs/courses/platform.md"
};

static const unsigned char file_4[] = {
#embed "../../../labs/courses/scalability-patterns.md"
};

static const unsigned char file_5[] = {
#embed "../../../labs/courses/scale-out.md"
};

static const unsigned char file_6[] = {
#embed "../../../labs/courses/sharding.md"
};

static const unsigned char file_7[] = {
#embed "../../../labs/elastic/consensus.md"
};

static const unsigned char file_8[] = {
#embed "../../../labs/elastic/enhancements.md"
};

static const unsigned char file_9[] = {
#embed "../../../labs/elastic/images/daily-load.svg"
};

static const unsigned char file_10[] = {
#embed "../../../labs/elastic/images/version-vectors.svg"
};

static const unsigned char file_11[] = {
#embed "../../../labs/elastic/manager.md"
};

static const unsigned char file_12[] = {
#embed "../../../labs/elastic/multi-region.md"
};

static const unsigned char file_13[] = {
#embed "../../../labs/elastic/nodes.md"
};

static const unsigned char file_14[] = {
#embed "../../../labs/elastic/rebalancing.md"
};

static const unsigned char file_15[] = {
#embed "../../../labs/elastic/resource-scaling.md"
};

static const unsigned char file_16[] = {
#embed "../../../labs/elastic/transactions.md"
};

static const unsigned char file_17[] = {
#embed "../../../labs/mongodb/auto-scaling.md"
};

static const unsigned char file_18[] = {
#embed "../../../labs/mongodb/connection-pools.md"
};

static const unsigned char file_19[] = {
#embed "../../../labs/mongodb/data/customers.csv"
};

static const unsigned char file_20[] = {
#embed "../../../labs/mongodb/data/orders.jsonl"
};

static const unsigned char file_21[] = {
#embed "../../../labs/mongodb/data/parcels.csv"
};

static const unsigned char file_22[] = {
#embed "../../../labs/mongodb/documents.md"
};

static const unsigned char file_23[] = {
#embed "../../../labs/mongodb/enhancements.md"
};

static const unsigned char file_24[] = {
#embed "../../../labs/mongodb/images/causal-read.svg"
};

static const unsigned char file_25[] = {
#embed "../../../labs/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_26[] = {
#embed "../../../labs/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_27[] = {
#embed "../../../labs/mongodb/queries.md"
};

static const unsigned char file_28[] = {
#embed "../../../labs/mongodb/regional-reads.md"
};

static const unsigned char file_29[] = {
#embed "../../../labs/mongodb/removing-a-shard.md"
};

static const unsigned char file_30[] = {
#embed "../../../labs/mongodb/safe-writes.md"
};

static const unsigned char file_31[] = {
#embed "../../../labs/mongodb/shard-keys.md"
};

static const unsigned char file_32[] = {
#embed "../../../labs/mongodb/sharded-cluster.md"
};

static const unsigned char file_33[] = {
#embed "../../../labs/mongodb/unique-values.md"
};

static const unsigned char file_34[] = {
#embed "../../../labs/on-call/checkout.md"
};

static const unsigned char file_35[] = {
#embed "../../../labs/on-call/full-disk.md"
};

static const unsigned char file_36[] = {
#embed "../../../labs/on-call/slow-queries.md"
};

static const unsigned char file_37[] = {
#embed "../../../labs/on-call/slow-writes.md"
};

static const unsigned char file_38[] = {
#embed "../../../labs/patterns/architecture.md"
};

static const unsigned char file_39[] = {
#embed "../../../labs/patterns/caching.md"
};

static const unsigned char file_40[] = {
#embed "../../../labs/patterns/cap.md"
};

static const unsigned char file_41[] = {
#embed "../../../labs/patterns/enhancements.md"
};

static const unsigned char file_42[] = {
#embed "../../../labs/patterns/images/sale-load.svg"
};

static const unsigned char file_43[] = {
#embed "../../../labs/patterns/load-balancing.md"
};

static const unsigned char file_44[] = {
#embed "../../../labs/patterns/partitioning.md"
};

static const unsigned char file_45[] = {
#embed "../../../labs/patterns/resilience.md"
};

static const unsigned char file_46[] = {
#embed "../../../labs/patterns/scaling.md"
};

static const unsigned char file_47[] = {
#embed "../../../labs/patterns/statelessness.md"
};

static const unsigned char file_48[] = {
#embed "../../../labs/platform/database-scaling.md"
};

static const unsigned char file_49[] = {
#embed "../../../labs/platform/enhancements.md"
};

static const unsigned char file_50[] = {
#embed "../../../labs/platform/images/synchronous.svg"
};

static const unsigned char file_51[] = {
#embed "../../../labs/platform/stress-test.md"
};

static const unsigned char file_52[] = {
#embed "../../../labs/scale-out/enhancements.md"
};

static const unsigned char file_53[] = {
#embed "../../../labs/scale-out/execute.md"
};

static const unsigned char file_54[] = {
#embed "../../../labs/scale-out/images/migration.svg"
};

static const unsigned char file_55[] = {
#embed "../../../labs/scale-out/overview.md"
};

static const unsigned char file_56[] = {
#embed "../../../labs/scale-out/setup.md"
};

static const unsigned char file_57[] = {
#embed "../../../labs/scale-up/enhancements.md"
};

static const unsigned char file_58[] = {
#embed "../../../labs/scale-up/execute.md"
};

static const unsigned char file_59[] = {
#embed "../../../labs/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_60[] = {
#embed "../../../labs/scale-up/overview.md"
};

static const unsigned char file_61[] = {
#embed "../../../labs/scale-up/setup.md"
};

static const unsigned char file_62[] = {
#embed "released/0.1.0+202612230745.tar.gz"
};

static const unsigned char file_63[] = {
#embed "released/0.1.0.tar.gz"
};

static const unsigned char file_64[] = {
#embed "released/0.2.0.tar.gz"
};

static const unsigned char file_65[] = {
#embed "released/0.3.0.tar.gz"
};

static const unsigned char file_66[] = {
#embed "released/0.4.0.tar.gz"
};

static const unsigned char file_67[] = {
#embed "released/0.5.0.tar.gz"
};

static const unsigned char file_68[] = {
#embed "released/0.6.0.tar.gz"
};

static const unsigned char file_69[] = {
#embed "released/0.7.0.tar.gz"
};

static const unsigned char file_70[] = {
#embed "released/0.8.0.tar.gz"
};

static const struct bundled_file files[] = {
    {"labs/courses/elastic-scaling.md", file_0, sizeof file_0},
    {"labs/courses/mongodb-at-scale.md", file_1, sizeof file_1},
    {"labs/courses/on-call.md", file_2, sizeof file_2},
    {"labs/courses/platform.md", file_3, sizeof file_3},
    {"labs/courses/scalability-patterns.md", file_4, sizeof file_4},
    {"labs/courses/scale-out.md", file_5, sizeof file_5},
    {"labs/courses/sharding.md", file_6, sizeof file_6},
    {"labs/elastic/consensus.md", file_7, sizeof file_7},
    {"labs/elastic/enhancements.md", file_8, sizeof file_8},
    {"labs/elastic/images/daily-load.svg", file_9, sizeof file_9},
    {"labs/elastic/images/version-vectors.svg", file_10, sizeof file_10},
    {"labs/elastic/manager.md", file_11, sizeof file_11},
    {"labs/elastic/multi-region.md", file_12, sizeof file_12},
    {"labs/elastic/nodes.md", file_13, sizeof file_13},
    {"labs/elastic/rebalancing.md", file_14, sizeof file_14},
    {"labs/elastic/resource-scaling.md", file_15, sizeof file_15},
    {"labs/elastic/transactions.md", file_16, sizeof file_16},
    {"labs/mongodb/auto-scaling.md", file_17, sizeof file_17},
    {"labs/mongodb/connection-pools.md", file_18, sizeof file_18},
    {"labs/mongodb/data/customers.csv", file_19, sizeof file_19},
    {"labs/mongodb/data/orders.jsonl", file_20, sizeof file_20},
    {"labs/mongodb/data/parcels.csv", file_21, sizeof file_21},
    {"labs/mongodb/documents.md", file_22, sizeof file_22},
    {"labs/mongodb/enhancements.md", file_23, sizeof file_23},
    {"labs/mongodb/images/causal-read.svg", file_24, sizeof file_24},
    {"labs/mongodb/images/chunk-boundaries.svg", file_25, sizeof file_25},
    {"labs/mongodb/images/hpa-loop.svg", file_26, sizeof file_26},
    {"labs/mongodb/queries.md", file_27, sizeof file_27},
    {"labs/mongodb/regional-reads.md", file_28, sizeof file_28},
    {"labs/mongodb/removing-a-shard.md", file_29, sizeof file_29},
    {"labs/mongodb/safe-writes.md", file_30, sizeof file_30},
    {"labs/mongodb/shard-keys.md", file_31, sizeof file_31},
    {"labs/mongodb/sharded-cluster.md", file_32, sizeof file_32},
    {"labs/mongodb/unique-values.md", file_33, sizeof file_33},
    {"labs/on-call/checkout.md", file_34, sizeof file_34},
    {"labs/on-call/full-disk.md", file_35, sizeof file_35},
    {"labs/on-call/slow-queries.md", file_36, sizeof file_36},
    {"labs/on-call/slow-writes.md", file_37, sizeof file_37},
    {"labs/patterns/architecture.md", file_38, sizeof file_38},
    {"labs/patterns/caching.md", file_39, sizeof file_39},
    {"labs/patterns/cap.md", file_40, sizeof file_40},
    {"labs/patterns/enhancements.md", file_41, sizeof file_41},
    {"labs/patterns/images/sale-load.svg", file_42, sizeof file_42},
    {"labs/patterns/load-balancing.md", file_43, sizeof file_43},
    {"labs/patterns/partitioning.md", file_44, sizeof file_44},
    {"labs/patterns/resilience.md", file_45, sizeof file_45},
    {"labs/patterns/scaling.md", file_46, sizeof file_46},
    {"labs/patterns/statelessness.md", file_47, sizeof file_47},
    {"labs/platform/database-scaling.md", file_48, sizeof file_48},
    {"labs/platform/enhancements.md", file_49, sizeof file_49},
    {"labs/platform/images/synchronous.svg", file_50, sizeof file_50},
    {"labs/platform/stress-test.md", file_51, sizeof file_51},
    {"labs/scale-out/enhancements.md", file_52, sizeof file_52},
    {"labs/scale-out/execute.md", file_53, sizeof file_53},
    {"labs/scale-out/images/migration.svg", file_54, sizeof file_54},
    {"labs/scale-out/overview.md", file_55, sizeof file_55},
    {"labs/scale-out/setup.md", file_56, sizeof file_56},
    {"labs/scale-up/enhancements.md", file_57, sizeof file_57},
    {"labs/scale-up/execute.md", file_58, sizeof file_58},
    {"labs/scale-up/images/duplicate-write.svg", file_59, sizeof file_59},
    {"labs/scale-up/overview.md", file_60, sizeof file_60},
    {"labs/scale-up/setup.md", file_61, sizeof file_61},
    {"released/0.1.0+202612230745.tar.gz", file_62, sizeof file_62},
    {"released/0.1.0.tar.gz", file_63, sizeof file_63},
    {"released/0.2.0.tar.gz", file_64, sizeof file_64},
    {"released/0.3.0.tar.gz", file_65, sizeof file_65},
    {"released/0.4.0.tar.gz", file_66, sizeof file_66},
    {"released/0.5.0.tar.gz", file_67, sizeof file_67},
    {"released/0.6.0.tar.gz", file_68, sizeof file_68},
    {"released/0.7.0.tar.gz", file_69, sizeof file_69},
    {"released/0.8.0.tar.gz", file_70, sizeof file_70},
};

size_t bundled_file_count(void) { return sizeof files / sizeof files[0]; }

const struct bundled_file *bundled_file(size_t index) { return &files[index]; }
