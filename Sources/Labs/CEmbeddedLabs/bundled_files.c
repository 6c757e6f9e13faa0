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
#embed "../../../labs/elastic/consensus.test.md"
};

static const unsigned char file_9[] = {
#embed "../../../labs/elastic/enhancements.md"
};

static const unsigned char file_10[] = {
#embed "../../../labs/elastic/images/daily-load.svg"
};

static const unsigned char file_11[] = {
#embed "../../../labs/elastic/images/version-vectors.svg"
};

static const unsigned char file_12[] = {
#embed "../../../labs/elastic/manager.md"
};

static const unsigned char file_13[] = {
#embed "../../../labs/elastic/manager.test.md"
};

static const unsigned char file_14[] = {
#embed "../../../labs/elastic/multi-region.md"
};

static const unsigned char file_15[] = {
#embed "../../../labs/elastic/multi-region.test.md"
};

static const unsigned char file_16[] = {
#embed "../../../labs/elastic/nodes.md"
};

static const unsigned char file_17[] = {
#embed "../../../labs/elastic/rebalancing.md"
};

static const unsigned char file_18[] = {
#embed "../../../labs/elastic/rebalancing.test.md"
};

static const unsigned char file_19[] = {
#embed "../../../labs/elastic/resource-scaling.md"
};

static const unsigned char file_20[] = {
#embed "../../../labs/elastic/transactions.md"
};

static const unsigned char file_21[] = {
#embed "../../../labs/elastic/transactions.test.md"
};

static const unsigned char file_22[] = {
#embed "../../../labs/mongodb/auto-scaling.md"
};

static const unsigned char file_23[] = {
#embed "../../../labs/mongodb/auto-scaling.test.md"
};

static const unsigned char file_24[] = {
#embed "../../../labs/mongodb/connection-pools.md"
};

static const unsigned char file_25[] = {
#embed "../../../labs/mongodb/connection-pools.test.md"
};

static const unsigned char file_26[] = {
#embed "../../../labs/mongodb/data/customers.csv"
};

static const unsigned char file_27[] = {
#embed "../../../labs/mongodb/data/orders.jsonl"
};

static const unsigned char file_28[] = {
#embed "../../../labs/mongodb/data/parcels.csv"
};

static const unsigned char file_29[] = {
#embed "../../../labs/mongodb/documents.md"
};

static const unsigned char file_30[] = {
#embed "../../../labs/mongodb/enhancements.md"
};

static const unsigned char file_31[] = {
#embed "../../../labs/mongodb/images/causal-read.svg"
};

static const unsigned char file_32[] = {
#embed "../../../labs/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_33[] = {
#embed "../../../labs/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_34[] = {
#embed "../../../labs/mongodb/queries.md"
};

static const unsigned char file_35[] = {
#embed "../../../labs/mongodb/queries.test.md"
};

static const unsigned char file_36[] = {
#embed "../../../labs/mongodb/regional-reads.md"
};

static const unsigned char file_37[] = {
#embed "../../../labs/mongodb/regional-reads.test.md"
};

static const unsigned char file_38[] = {
#embed "../../../labs/mongodb/removing-a-shard.md"
};

static const unsigned char file_39[] = {
#embed "../../../labs/mongodb/removing-a-shard.test.md"
};

static const unsigned char file_40[] = {
#embed "../../../labs/mongodb/safe-writes.md"
};

static const unsigned char file_41[] = {
#embed "../../../labs/mongodb/safe-writes.test.md"
};

static const unsigned char file_42[] = {
#embed "../../../labs/mongodb/shard-keys.md"
};

static const unsigned char file_43[] = {
#embed "../../../labs/mongodb/shard-keys.test.md"
};

static const unsigned char file_44[] = {
#embed "../../../labs/mongodb/sharded-cluster.md"
};

static const unsigned char file_45[] = {
#embed "../../../labs/mongodb/sharded-cluster.test.md"
};

static const unsigned char file_46[] = {
#embed "../../../labs/mongodb/unique-values.md"
};

static const unsigned char file_47[] = {
#embed "../../../labs/mongodb/unique-values.test.md"
};

static const unsigned char file_48[] = {
#embed "../../../labs/on-call/checkout.md"
};

static const unsigned char file_49[] = {
#embed "../../../labs/on-call/checkout.test.md"
};

static const unsigned char file_50[] = {
#embed "../../../labs/on-call/full-disk.md"
};

static const unsigned char file_51[] = {
#embed "../../../labs/on-call/full-disk.test.md"
};

static const unsigned char file_52[] = {
#embed "../../../labs/on-call/slow-queries.md"
};

static const unsigned char file_53[] = {
#embed "../../../labs/on-call/slow-queries.test.md"
};

static const unsigned char file_54[] = {
#embed "../../../labs/on-call/slow-writes.md"
};

static const unsigned char file_55[] = {
#embed "../../../labs/on-call/slow-writes.test.md"
};

static const unsigned char file_56[] = {
#embed "../../../labs/patterns/architecture.md"
};

static const unsigned char file_57[] = {
#embed "../../../labs/patterns/architecture.test.md"
};

static const unsigned char file_58[] = {
#embed "../../../labs/patterns/caching.md"
};

static const unsigned char file_59[] = {
#embed "../../../labs/patterns/caching.test.md"
};

static const unsigned char file_60[] = {
#embed "../../../labs/patterns/cap.md"
};

static const unsigned char file_61[] = {
#embed "../../../labs/patterns/cap.test.md"
};

static const unsigned char file_62[] = {
#embed "../../../labs/patterns/enhancements.md"
};

static const unsigned char file_63[] = {
#embed "../../../labs/patterns/images/sale-load.svg"
};

static const unsigned char file_64[] = {
#embed "../../../labs/patterns/load-balancing.md"
};

static const unsigned char file_65[] = {
#embed "../../../labs/patterns/load-balancing.test.md"
};

static const unsigned char file_66[] = {
#embed "../../../labs/patterns/partitioning.md"
};

static const unsigned char file_67[] = {
#embed "../../../labs/patterns/partitioning.test.md"
};

static const unsigned char file_68[] = {
#embed "../../../labs/patterns/resilience.md"
};

static const unsigned char file_69[] = {
#embed "../../../labs/patterns/resilience.test.md"
};

static const unsigned char file_70[] = {
#embed "../../../labs/patterns/scaling.md"
};

static const unsigned char file_71[] = {
#embed "../../../labs/patterns/scaling.test.md"
};

static const unsigned char file_72[] = {
#embed "../../../labs/patterns/statelessness.md"
};

static const unsigned char file_73[] = {
#embed "../../../labs/patterns/statelessness.test.md"
};

static const unsigned char file_74[] = {
#embed "../../../labs/platform/database-scaling.md"
};

static const unsigned char file_75[] = {
#embed "../../../labs/platform/database-scaling.test.md"
};

static const unsigned char file_76[] = {
#embed "../../../labs/platform/enhancements.md"
};

static const unsigned char file_77[] = {
#embed "../../../labs/platform/images/synchronous.svg"
};

static const unsigned char file_78[] = {
#embed "../../../labs/platform/stress-test.md"
};

static const unsigned char file_79[] = {
#embed "../../../labs/platform/stress-test.test.md"
};

static const unsigned char file_80[] = {
#embed "../../../labs/scale-out/enhancements.md"
};

static const unsigned char file_81[] = {
#embed "../../../labs/scale-out/execute.md"
};

static const unsigned char file_82[] = {
#embed "../../../labs/scale-out/execute.test.md"
};

static const unsigned char file_83[] = {
#embed "../../../labs/scale-out/images/migration.svg"
};

static const unsigned char file_84[] = {
#embed "../../../labs/scale-out/overview.md"
};

static const unsigned char file_85[] = {
#embed "../../../labs/scale-out/overview.test.md"
};

static const unsigned char file_86[] = {
#embed "../../../labs/scale-out/setup.md"
};

static const unsigned char file_87[] = {
#embed "../../../labs/scale-out/setup.test.md"
};

static const unsigned char file_88[] = {
#embed "../../../labs/scale-up/enhancements.md"
};

static const unsigned char file_89[] = {
#embed "../../../labs/scale-up/execute.md"
};

static const unsigned char file_90[] = {
#embed "../../../labs/scale-up/execute.test.md"
};

static const unsigned char file_91[] = {
#embed "../../../labs/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_92[] = {
#embed "../../../labs/scale-up/overview.md"
};

static const unsigned char file_93[] = {
#embed "../../../labs/scale-up/setup.md"
};

static const unsigned char file_94[] = {
#embed "released/0.1.0+202612230745.tar.gz"
};

static const unsigned char file_95[] = {
#embed "released/0.1.0.tar.gz"
};

static const unsigned char file_96[] = {
#embed "released/0.2.0.tar.gz"
};

static const unsigned char file_97[] = {
#embed "released/0.3.0.tar.gz"
};

static const unsigned char file_98[] = {
#embed "released/0.4.0.tar.gz"
};

static const unsigned char file_99[] = {
#embed "released/0.5.0.tar.gz"
};

static const unsigned char file_100[] = {
#embed "released/0.6.0.tar.gz"
};

static const unsigned char file_101[] = {
#embed "released/0.7.0.tar.gz"
};

static const unsigned char file_102[] = {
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
    {"labs/elastic/consensus.test.md", file_8, sizeof file_8},
    {"labs/elastic/enhancements.md", file_9, sizeof file_9},
    {"labs/elastic/images/daily-load.svg", file_10, sizeof file_10},
    {"labs/elastic/images/version-vectors.svg", file_11, sizeof file_11},
    {"labs/elastic/manager.md", file_12, sizeof file_12},
    {"labs/elastic/manager.test.md", file_13, sizeof file_13},
    {"labs/elastic/multi-region.md", file_14, sizeof file_14},
    {"labs/elastic/multi-region.test.md", file_15, sizeof file_15},
    {"labs/elastic/nodes.md", file_16, sizeof file_16},
    {"labs/elastic/rebalancing.md", file_17, sizeof file_17},
    {"labs/elastic/rebalancing.test.md", file_18, sizeof file_18},
    {"labs/elastic/resource-scaling.md", file_19, sizeof file_19},
    {"labs/elastic/transactions.md", file_20, sizeof file_20},
    {"labs/elastic/transactions.test.md", file_21, sizeof file_21},
    {"labs/mongodb/auto-scaling.md", file_22, sizeof file_22},
    {"labs/mongodb/auto-scaling.test.md", file_23, sizeof file_23},
    {"labs/mongodb/connection-pools.md", file_24, sizeof file_24},
    {"labs/mongodb/connection-pools.test.md", file_25, sizeof file_25},
    {"labs/mongodb/data/customers.csv", file_26, sizeof file_26},
    {"labs/mongodb/data/orders.jsonl", file_27, sizeof file_27},
    {"labs/mongodb/data/parcels.csv", file_28, sizeof file_28},
    {"labs/mongodb/documents.md", file_29, sizeof file_29},
    {"labs/mongodb/enhancements.md", file_30, sizeof file_30},
    {"labs/mongodb/images/causal-read.svg", file_31, sizeof file_31},
    {"labs/mongodb/images/chunk-boundaries.svg", file_32, sizeof file_32},
    {"labs/mongodb/images/hpa-loop.svg", file_33, sizeof file_33},
    {"labs/mongodb/queries.md", file_34, sizeof file_34},
    {"labs/mongodb/queries.test.md", file_35, sizeof file_35},
    {"labs/mongodb/regional-reads.md", file_36, sizeof file_36},
    {"labs/mongodb/regional-reads.test.md", file_37, sizeof file_37},
    {"labs/mongodb/removing-a-shard.md", file_38, sizeof file_38},
    {"labs/mongodb/removing-a-shard.test.md", file_39, sizeof file_39},
    {"labs/mongodb/safe-writes.md", file_40, sizeof file_40},
    {"labs/mongodb/safe-writes.test.md", file_41, sizeof file_41},
    {"labs/mongodb/shard-keys.md", file_42, sizeof file_42},
    {"labs/mongodb/shard-keys.test.md", file_43, sizeof file_43},
    {"labs/mongodb/sharded-cluster.md", file_44, sizeof file_44},
    {"labs/mongodb/sharded-cluster.test.md", file_45, sizeof file_45},
    {"labs/mongodb/unique-values.md", file_46, sizeof file_46},
    {"labs/mongodb/unique-values.test.md", file_47, sizeof file_47},
    {"labs/on-call/checkout.md", file_48, sizeof file_48},
    {"labs/on-call/checkout.test.md", file_49, sizeof file_49},
    {"labs/on-call/full-disk.md", file_50, sizeof file_50},
    {"labs/on-call/full-disk.test.md", file_51, sizeof file_51},
    {"labs/on-call/slow-queries.md", file_52, sizeof file_52},
    {"labs/on-call/slow-queries.test.md", file_53, sizeof file_53},
    {"labs/on-call/slow-writes.md", file_54, sizeof file_54},
    {"labs/on-call/slow-writes.test.md", file_55, sizeof file_55},
    {"labs/patterns/architecture.md", file_56, sizeof file_56},
    {"labs/patterns/architecture.test.md", file_57, sizeof file_57},
    {"labs/patterns/caching.md", file_58, sizeof file_58},
    {"labs/patterns/caching.test.md", file_59, sizeof file_59},
    {"labs/patterns/cap.md", file_60, sizeof file_60},
    {"labs/patterns/cap.test.md", file_61, sizeof file_61},
    {"labs/patterns/enhancements.md", file_62, sizeof file_62},
    {"labs/patterns/images/sale-load.svg", file_63, sizeof file_63},
    {"labs/patterns/load-balancing.md", file_64, sizeof file_64},
    {"labs/patterns/load-balancing.test.md", file_65, sizeof file_65},
    {"labs/patterns/partitioning.md", file_66, sizeof file_66},
    {"labs/patterns/partitioning.test.md", file_67, sizeof file_67},
    {"labs/patterns/resilience.md", file_68, sizeof file_68},
    {"labs/patterns/resilience.test.md", file_69, sizeof file_69},
    {"labs/patterns/scaling.md", file_70, sizeof file_70},
    {"labs/patterns/scaling.test.md", file_71, sizeof file_71},
    {"labs/patterns/statelessness.md", file_72, sizeof file_72},
    {"labs/patterns/statelessness.test.md", file_73, sizeof file_73},
    {"labs/platform/database-scaling.md", file_74, sizeof file_74},
    {"labs/platform/database-scaling.test.md", file_75, sizeof file_75},
    {"labs/platform/enhancements.md", file_76, sizeof file_76},
    {"labs/platform/images/synchronous.svg", file_77, sizeof file_77},
    {"labs/platform/stress-test.md", file_78, sizeof file_78},
    {"labs/platform/stress-test.test.md", file_79, sizeof file_79},
    {"labs/scale-out/enhancements.md", file_80, sizeof file_80},
    {"labs/scale-out/execute.md", file_81, sizeof file_81},
    {"labs/scale-out/execute.test.md", file_82, sizeof file_82},
    {"labs/scale-out/images/migration.svg", file_83, sizeof file_83},
    {"labs/scale-out/overview.md", file_84, sizeof file_84},
    {"labs/scale-out/overview.test.md", file_85, sizeof file_85},
    {"labs/scale-out/setup.md", file_86, sizeof file_86},
    {"labs/scale-out/setup.test.md", file_87, sizeof file_87},
    {"labs/scale-up/enhancements.md", file_88, sizeof file_88},
    {"labs/scale-up/execute.md", file_89, sizeof file_89},
    {"labs/scale-up/execute.test.md", file_90, sizeof file_90},
    {"labs/scale-up/images/duplicate-write.svg", file_91, sizeof file_91},
    {"labs/scale-up/overview.md", file_92, sizeof file_92},
    {"labs/scale-up/setup.md", file_93, sizeof file_93},
    {"released/0.1.0+202612230745.tar.gz", file_94, sizeof file_94},
    {"released/0.1.0.tar.gz", file_95, sizeof file_95},
    {"released/0.2.0.tar.gz", file_96, sizeof file_96},
    {"released/0.3.0.tar.gz", file_97, sizeof file_97},
    {"released/0.4.0.tar.gz", file_98, sizeof file_98},
    {"released/0.5.0.tar.gz", file_99, sizeof file_99},
    {"released/0.6.0.tar.gz", file_100, sizeof file_100},
    {"released/0.7.0.tar.gz", file_101, sizeof file_101},
    {"released/0.8.0.tar.gz", file_102, sizeof file_102},
};

size_t bundled_file_count(void) { return sizeof files / sizeof files[0]; }

const struct bundled_file *bundled_file(size_t index) { return &files[index]; }
