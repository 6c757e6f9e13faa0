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
#embed "../../../labs/mongodb/data/parcels.csv"
};

static const unsigned char file_20[] = {
#embed "../../../labs/mongodb/enhancements.md"
};

static const unsigned char file_21[] = {
#embed "../../../labs/mongodb/images/causal-read.svg"
};

static const unsigned char file_22[] = {
#embed "../../../labs/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_23[] = {
#embed "../../../labs/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_24[] = {
#embed "../../../labs/mongodb/queries.md"
};

static const unsigned char file_25[] = {
#embed "../../../labs/mongodb/regional-reads.md"
};

static const unsigned char file_26[] = {
#embed "../../../labs/mongodb/removing-a-shard.md"
};

static const unsigned char file_27[] = {
#embed "../../../labs/mongodb/safe-writes.md"
};

static const unsigned char file_28[] = {
#embed "../../../labs/mongodb/shard-keys.md"
};

static const unsigned char file_29[] = {
#embed "../../../labs/mongodb/sharded-cluster.md"
};

static const unsigned char file_30[] = {
#embed "../../../labs/on-call/checkout.md"
};

static const unsigned char file_31[] = {
#embed "../../../labs/on-call/full-disk.md"
};

static const unsigned char file_32[] = {
#embed "../../../labs/on-call/slow-queries.md"
};

static const unsigned char file_33[] = {
#embed "../../../labs/on-call/slow-writes.md"
};

static const unsigned char file_34[] = {
#embed "../../../labs/patterns/architecture.md"
};

static const unsigned char file_35[] = {
#embed "../../../labs/patterns/caching.md"
};

static const unsigned char file_36[] = {
#embed "../../../labs/patterns/cap.md"
};

static const unsigned char file_37[] = {
#embed "../../../labs/patterns/enhancements.md"
};

static const unsigned char file_38[] = {
#embed "../../../labs/patterns/images/sale-load.svg"
};

static const unsigned char file_39[] = {
#embed "../../../labs/patterns/load-balancing.md"
};

static const unsigned char file_40[] = {
#embed "../../../labs/patterns/partitioning.md"
};

static const unsigned char file_41[] = {
#embed "../../../labs/patterns/resilience.md"
};

static const unsigned char file_42[] = {
#embed "../../../labs/patterns/scaling.md"
};

static const unsigned char file_43[] = {
#embed "../../../labs/patterns/statelessness.md"
};

static const unsigned char file_44[] = {
#embed "../../../labs/platform/database-scaling.md"
};

static const unsigned char file_45[] = {
#embed "../../../labs/platform/enhancements.md"
};

static const unsigned char file_46[] = {
#embed "../../../labs/platform/images/synchronous.svg"
};

static const unsigned char file_47[] = {
#embed "../../../labs/platform/stress-test.md"
};

static const unsigned char file_48[] = {
#embed "../../../labs/scale-out/enhancements.md"
};

static const unsigned char file_49[] = {
#embed "../../../labs/scale-out/execute.md"
};

static const unsigned char file_50[] = {
#embed "../../../labs/scale-out/images/migration.svg"
};

static const unsigned char file_51[] = {
#embed "../../../labs/scale-out/overview.md"
};

static const unsigned char file_52[] = {
#embed "../../../labs/scale-out/setup.md"
};

static const unsigned char file_53[] = {
#embed "../../../labs/scale-up/enhancements.md"
};

static const unsigned char file_54[] = {
#embed "../../../labs/scale-up/execute.md"
};

static const unsigned char file_55[] = {
#embed "../../../labs/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_56[] = {
#embed "../../../labs/scale-up/overview.md"
};

static const unsigned char file_57[] = {
#embed "../../../labs/scale-up/setup.md"
};

static const unsigned char file_58[] = {
#embed "released/0.1.0+202612230745/elastic/consensus.md"
};

static const unsigned char file_59[] = {
#embed "released/0.1.0+202612230745/elastic/manager.md"
};

static const unsigned char file_60[] = {
#embed "released/0.1.0+202612230745/elastic/multi-region.md"
};

static const unsigned char file_61[] = {
#embed "released/0.1.0+202612230745/elastic/nodes.md"
};

static const unsigned char file_62[] = {
#embed "released/0.1.0+202612230745/elastic/rebalancing.md"
};

static const unsigned char file_63[] = {
#embed "released/0.1.0+202612230745/elastic/resource-scaling.md"
};

static const unsigned char file_64[] = {
#embed "released/0.1.0+202612230745/elastic/transactions.md"
};

static const unsigned char file_65[] = {
#embed "released/0.1.0+202612230745/mongodb/auto-scaling.md"
};

static const unsigned char file_66[] = {
#embed "released/0.1.0+202612230745/mongodb/connection-pools.md"
};

static const unsigned char file_67[] = {
#embed "released/0.1.0+202612230745/mongodb/regional-reads.md"
};

static const unsigned char file_68[] = {
#embed "released/0.1.0+202612230745/mongodb/shard-keys.md"
};

static const unsigned char file_69[] = {
#embed "released/0.1.0+202612230745/mongodb/sharded-cluster.md"
};

static const unsigned char file_70[] = {
#embed "released/0.1.0+202612230745/patterns/architecture.md"
};

static const unsigned char file_71[] = {
#embed "released/0.1.0+202612230745/patterns/cap.md"
};

static const unsigned char file_72[] = {
#embed "released/0.1.0+202612230745/patterns/load-balancing.md"
};

static const unsigned char file_73[] = {
#embed "released/0.1.0+202612230745/patterns/partitioning.md"
};

static const unsigned char file_74[] = {
#embed "released/0.1.0+202612230745/patterns/scaling.md"
};

static const unsigned char file_75[] = {
#embed "released/0.1.0+202612230745/patterns/statelessness.md"
};

static const unsigned char file_76[] = {
#embed "released/0.1.0+202612230745/platform/database-scaling.md"
};

static const unsigned char file_77[] = {
#embed "released/0.1.0+202612230745/platform/stress-test.md"
};

static const unsigned char file_78[] = {
#embed "released/0.1.0+202612230745/scale-out/execute.md"
};

static const unsigned char file_79[] = {
#embed "released/0.1.0+202612230745/scale-out/overview.md"
};

static const unsigned char file_80[] = {
#embed "released/0.1.0+202612230745/scale-out/setup.md"
};

static const unsigned char file_81[] = {
#embed "released/0.1.0+202612230745/scale-up/execute.md"
};

static const unsigned char file_82[] = {
#embed "released/0.1.0+202612230745/scale-up/overview.md"
};

static const unsigned char file_83[] = {
#embed "released/0.1.0+202612230745/scale-up/setup.md"
};

static const unsigned char file_84[] = {
#embed "released/0.1.0/elastic/resource-scaling.md"
};

static const unsigned char file_85[] = {
#embed "released/0.1.0/patterns/architecture.md"
};

static const unsigned char file_86[] = {
#embed "released/0.1.0/scale-up/execute.md"
};

static const unsigned char file_87[] = {
#embed "released/0.1.0/scale-up/overview.md"
};

static const unsigned char file_88[] = {
#embed "released/0.1.0/scale-up/setup.md"
};

static const unsigned char file_89[] = {
#embed "released/0.2.0/elastic/consensus.md"
};

static const unsigned char file_90[] = {
#embed "released/0.2.0/elastic/manager.md"
};

static const unsigned char file_91[] = {
#embed "released/0.2.0/elastic/multi-region.md"
};

static const unsigned char file_92[] = {
#embed "released/0.2.0/elastic/nodes.md"
};

static const unsigned char file_93[] = {
#embed "released/0.2.0/elastic/rebalancing.md"
};

static const unsigned char file_94[] = {
#embed "released/0.2.0/elastic/resource-scaling.md"
};

static const unsigned char file_95[] = {
#embed "released/0.2.0/elastic/transactions.md"
};

static const unsigned char file_96[] = {
#embed "released/0.2.0/mongodb/auto-scaling.md"
};

static const unsigned char file_97[] = {
#embed "released/0.2.0/mongodb/connection-pools.md"
};

static const unsigned char file_98[] = {
#embed "released/0.2.0/mongodb/regional-reads.md"
};

static const unsigned char file_99[] = {
#embed "released/0.2.0/mongodb/shard-keys.md"
};

static const unsigned char file_100[] = {
#embed "released/0.2.0/mongodb/sharded-cluster.md"
};

static const unsigned char file_101[] = {
#embed "released/0.2.0/patterns/architecture.md"
};

static const unsigned char file_102[] = {
#embed "released/0.2.0/patterns/cap.md"
};

static const unsigned char file_103[] = {
#embed "released/0.2.0/patterns/load-balancing.md"
};

static const unsigned char file_104[] = {
#embed "released/0.2.0/patterns/partitioning.md"
};

static const unsigned char file_105[] = {
#embed "released/0.2.0/patterns/scaling.md"
};

static const unsigned char file_106[] = {
#embed "released/0.2.0/patterns/statelessness.md"
};

static const unsigned char file_107[] = {
#embed "released/0.2.0/platform/database-scaling.md"
};

static const unsigned char file_108[] = {
#embed "released/0.2.0/platform/stress-test.md"
};

static const unsigned char file_109[] = {
#embed "released/0.2.0/scale-out/execute.md"
};

static const unsigned char file_110[] = {
#embed "released/0.2.0/scale-out/overview.md"
};

static const unsigned char file_111[] = {
#embed "released/0.2.0/scale-out/setup.md"
};

static const unsigned char file_112[] = {
#embed "released/0.2.0/scale-up/execute.md"
};

static const unsigned char file_113[] = {
#embed "released/0.2.0/scale-up/overview.md"
};

static const unsigned char file_114[] = {
#embed "released/0.2.0/scale-up/setup.md"
};

static const unsigned char file_115[] = {
#embed "released/0.3.0/scale-up/setup.md"
};

static const unsigned char file_116[] = {
#embed "released/0.4.0/elastic/consensus.md"
};

static const unsigned char file_117[] = {
#embed "released/0.4.0/elastic/images/version-vectors.svg"
};

static const unsigned char file_118[] = {
#embed "released/0.4.0/elastic/manager.md"
};

static const unsigned char file_119[] = {
#embed "released/0.4.0/elastic/multi-region.md"
};

static const unsigned char file_120[] = {
#embed "released/0.4.0/elastic/nodes.md"
};

static const unsigned char file_121[] = {
#embed "released/0.4.0/elastic/rebalancing.md"
};

static const unsigned char file_122[] = {
#embed "released/0.4.0/elastic/resource-scaling.md"
};

static const unsigned char file_123[] = {
#embed "released/0.4.0/elastic/transactions.md"
};

static const unsigned char file_124[] = {
#embed "released/0.4.0/mongodb/auto-scaling.md"
};

static const unsigned char file_125[] = {
#embed "released/0.4.0/mongodb/connection-pools.md"
};

static const unsigned char file_126[] = {
#embed "released/0.4.0/mongodb/data/parcels.csv"
};

static const unsigned char file_127[] = {
#embed "released/0.4.0/mongodb/images/causal-read.svg"
};

static const unsigned char file_128[] = {
#embed "released/0.4.0/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_129[] = {
#embed "released/0.4.0/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_130[] = {
#embed "released/0.4.0/mongodb/regional-reads.md"
};

static const unsigned char file_131[] = {
#embed "released/0.4.0/mongodb/removing-a-shard.md"
};

static const unsigned char file_132[] = {
#embed "released/0.4.0/mongodb/safe-writes.md"
};

static const unsigned char file_133[] = {
#embed "released/0.4.0/mongodb/shard-keys.md"
};

static const unsigned char file_134[] = {
#embed "released/0.4.0/mongodb/sharded-cluster.md"
};

static const unsigned char file_135[] = {
#embed "released/0.4.0/patterns/architecture.md"
};

static const unsigned char file_136[] = {
#embed "released/0.4.0/patterns/cap.md"
};

static const unsigned char file_137[] = {
#embed "released/0.4.0/patterns/load-balancing.md"
};

static const unsigned char file_138[] = {
#embed "released/0.4.0/patterns/partitioning.md"
};

static const unsigned char file_139[] = {
#embed "released/0.4.0/patterns/scaling.md"
};

static const unsigned char file_140[] = {
#embed "released/0.4.0/patterns/statelessness.md"
};

static const unsigned char file_141[] = {
#embed "released/0.4.0/platform/database-scaling.md"
};

static const unsigned char file_142[] = {
#embed "released/0.4.0/platform/images/synchronous.svg"
};

static const unsigned char file_143[] = {
#embed "released/0.4.0/platform/stress-test.md"
};

static const unsigned char file_144[] = {
#embed "released/0.4.0/scale-out/execute.md"
};

static const unsigned char file_145[] = {
#embed "released/0.4.0/scale-out/images/migration.svg"
};

static const unsigned char file_146[] = {
#embed "released/0.4.0/scale-out/overview.md"
};

static const unsigned char file_147[] = {
#embed "released/0.4.0/scale-out/setup.md"
};

static const unsigned char file_148[] = {
#embed "released/0.4.0/scale-up/execute.md"
};

static const unsigned char file_149[] = {
#embed "released/0.4.0/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_150[] = {
#embed "released/0.4.0/scale-up/overview.md"
};

static const unsigned char file_151[] = {
#embed "released/0.4.0/scale-up/setup.md"
};

static const unsigned char file_152[] = {
#embed "released/0.5.0/elastic/consensus.md"
};

static const unsigned char file_153[] = {
#embed "released/0.5.0/elastic/images/version-vectors.svg"
};

static const unsigned char file_154[] = {
#embed "released/0.5.0/elastic/manager.md"
};

static const unsigned char file_155[] = {
#embed "released/0.5.0/elastic/multi-region.md"
};

static const unsigned char file_156[] = {
#embed "released/0.5.0/elastic/nodes.md"
};

static const unsigned char file_157[] = {
#embed "released/0.5.0/elastic/rebalancing.md"
};

static const unsigned char file_158[] = {
#embed "released/0.5.0/elastic/resource-scaling.md"
};

static const unsigned char file_159[] = {
#embed "released/0.5.0/elastic/transactions.md"
};

static const unsigned char file_160[] = {
#embed "released/0.5.0/mongodb/auto-scaling.md"
};

static const unsigned char file_161[] = {
#embed "released/0.5.0/mongodb/connection-pools.md"
};

static const unsigned char file_162[] = {
#embed "released/0.5.0/mongodb/data/parcels.csv"
};

static const unsigned char file_163[] = {
#embed "released/0.5.0/mongodb/images/causal-read.svg"
};

static const unsigned char file_164[] = {
#embed "released/0.5.0/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_165[] = {
#embed "released/0.5.0/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_166[] = {
#embed "released/0.5.0/mongodb/regional-reads.md"
};

static const unsigned char file_167[] = {
#embed "released/0.5.0/mongodb/removing-a-shard.md"
};

static const unsigned char file_168[] = {
#embed "released/0.5.0/mongodb/safe-writes.md"
};

static const unsigned char file_169[] = {
#embed "released/0.5.0/mongodb/shard-keys.md"
};

static const unsigned char file_170[] = {
#embed "released/0.5.0/mongodb/sharded-cluster.md"
};

static const unsigned char file_171[] = {
#embed "released/0.5.0/patterns/architecture.md"
};

static const unsigned char file_172[] = {
#embed "released/0.5.0/patterns/cap.md"
};

static const unsigned char file_173[] = {
#embed "released/0.5.0/patterns/images/sale-load.svg"
};

static const unsigned char file_174[] = {
#embed "released/0.5.0/patterns/load-balancing.md"
};

static const unsigned char file_175[] = {
#embed "released/0.5.0/patterns/partitioning.md"
};

static const unsigned char file_176[] = {
#embed "released/0.5.0/patterns/scaling.md"
};

static const unsigned char file_177[] = {
#embed "released/0.5.0/patterns/statelessness.md"
};

static const unsigned char file_178[] = {
#embed "released/0.5.0/platform/database-scaling.md"
};

static const unsigned char file_179[] = {
#embed "released/0.5.0/platform/stress-test.md"
};

static const unsigned char file_180[] = {
#embed "released/0.5.0/scale-out/execute.md"
};

static const unsigned char file_181[] = {
#embed "released/0.5.0/scale-out/images/migration.svg"
};

static const unsigned char file_182[] = {
#embed "released/0.5.0/scale-out/overview.md"
};

static const unsigned char file_183[] = {
#embed "released/0.5.0/scale-out/setup.md"
};

static const unsigned char file_184[] = {
#embed "released/0.5.0/scale-up/execute.md"
};

static const unsigned char file_185[] = {
#embed "released/0.5.0/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_186[] = {
#embed "released/0.5.0/scale-up/overview.md"
};

static const unsigned char file_187[] = {
#embed "released/0.5.0/scale-up/setup.md"
};

static const unsigned char file_188[] = {
#embed "released/0.6.0/elastic/consensus.md"
};

static const unsigned char file_189[] = {
#embed "released/0.6.0/elastic/images/version-vectors.svg"
};

static const unsigned char file_190[] = {
#embed "released/0.6.0/elastic/manager.md"
};

static const unsigned char file_191[] = {
#embed "released/0.6.0/elastic/multi-region.md"
};

static const unsigned char file_192[] = {
#embed "released/0.6.0/elastic/nodes.md"
};

static const unsigned char file_193[] = {
#embed "released/0.6.0/elastic/rebalancing.md"
};

static const unsigned char file_194[] = {
#embed "released/0.6.0/elastic/resource-scaling.md"
};

static const unsigned char file_195[] = {
#embed "released/0.6.0/elastic/transactions.md"
};

static const unsigned char file_196[] = {
#embed "released/0.6.0/mongodb/auto-scaling.md"
};

static const unsigned char file_197[] = {
#embed "released/0.6.0/mongodb/connection-pools.md"
};

static const unsigned char file_198[] = {
#embed "released/0.6.0/mongodb/data/parcels.csv"
};

static const unsigned char file_199[] = {
#embed "released/0.6.0/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_200[] = {
#embed "released/0.6.0/mongodb/regional-reads.md"
};

static const unsigned char file_201[] = {
#embed "released/0.6.0/mongodb/removing-a-shard.md"
};

static const unsigned char file_202[] = {
#embed "released/0.6.0/mongodb/safe-writes.md"
};

static const unsigned char file_203[] = {
#embed "released/0.6.0/mongodb/shard-keys.md"
};

static const unsigned char file_204[] = {
#embed "released/0.6.0/mongodb/sharded-cluster.md"
};

static const unsigned char file_205[] = {
#embed "released/0.6.0/on-call/checkout.md"
};

static const unsigned char file_206[] = {
#embed "released/0.6.0/on-call/full-disk.md"
};

static const unsigned char file_207[] = {
#embed "released/0.6.0/on-call/slow-writes.md"
};

static const unsigned char file_208[] = {
#embed "released/0.6.0/patterns/architecture.md"
};

static const unsigned char file_209[] = {
#embed "released/0.6.0/patterns/caching.md"
};

static const unsigned char file_210[] = {
#embed "released/0.6.0/patterns/cap.md"
};

static const unsigned char file_211[] = {
#embed "released/0.6.0/patterns/images/sale-load.svg"
};

static const unsigned char file_212[] = {
#embed "released/0.6.0/patterns/load-balancing.md"
};

static const unsigned char file_213[] = {
#embed "released/0.6.0/patterns/partitioning.md"
};

static const unsigned char file_214[] = {
#embed "released/0.6.0/patterns/resilience.md"
};

static const unsigned char file_215[] = {
#embed "released/0.6.0/patterns/scaling.md"
};

static const unsigned char file_216[] = {
#embed "released/0.6.0/patterns/statelessness.md"
};

static const unsigned char file_217[] = {
#embed "released/0.6.0/platform/database-scaling.md"
};

static const unsigned char file_218[] = {
#embed "released/0.6.0/platform/stress-test.md"
};

static const unsigned char file_219[] = {
#embed "released/0.6.0/scale-out/execute.md"
};

static const unsigned char file_220[] = {
#embed "released/0.6.0/scale-out/images/migration.svg"
};

static const unsigned char file_221[] = {
#embed "released/0.6.0/scale-out/overview.md"
};

static const unsigned char file_222[] = {
#embed "released/0.6.0/scale-out/setup.md"
};

static const unsigned char file_223[] = {
#embed "released/0.6.0/scale-up/execute.md"
};

static const unsigned char file_224[] = {
#embed "released/0.6.0/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_225[] = {
#embed "released/0.6.0/scale-up/overview.md"
};

static const unsigned char file_226[] = {
#embed "released/0.6.0/scale-up/setup.md"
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
    {"labs/mongodb/data/parcels.csv", file_19, sizeof file_19},
    {"labs/mongodb/enhancements.md", file_20, sizeof file_20},
    {"labs/mongodb/images/causal-read.svg", file_21, sizeof file_21},
    {"labs/mongodb/images/chunk-boundaries.svg", file_22, sizeof file_22},
    {"labs/mongodb/images/hpa-loop.svg", file_23, sizeof file_23},
    {"labs/mongodb/queries.md", file_24, sizeof file_24},
    {"labs/mongodb/regional-reads.md", file_25, sizeof file_25},
    {"labs/mongodb/removing-a-shard.md", file_26, sizeof file_26},
    {"labs/mongodb/safe-writes.md", file_27, sizeof file_27},
    {"labs/mongodb/shard-keys.md", file_28, sizeof file_28},
    {"labs/mongodb/sharded-cluster.md", file_29, sizeof file_29},
    {"labs/on-call/checkout.md", file_30, sizeof file_30},
    {"labs/on-call/full-disk.md", file_31, sizeof file_31},
    {"labs/on-call/slow-queries.md", file_32, sizeof file_32},
    {"labs/on-call/slow-writes.md", file_33, sizeof file_33},
    {"labs/patterns/architecture.md", file_34, sizeof file_34},
    {"labs/patterns/caching.md", file_35, sizeof file_35},
    {"labs/patterns/cap.md", file_36, sizeof file_36},
    {"labs/patterns/enhancements.md", file_37, sizeof file_37},
    {"labs/patterns/images/sale-load.svg", file_38, sizeof file_38},
    {"labs/patterns/load-balancing.md", file_39, sizeof file_39},
    {"labs/patterns/partitioning.md", file_40, sizeof file_40},
    {"labs/patterns/resilience.md", file_41, sizeof file_41},
    {"labs/patterns/scaling.md", file_42, sizeof file_42},
    {"labs/patterns/statelessness.md", file_43, sizeof file_43},
    {"labs/platform/database-scaling.md", file_44, sizeof file_44},
    {"labs/platform/enhancements.md", file_45, sizeof file_45},
    {"labs/platform/images/synchronous.svg", file_46, sizeof file_46},
    {"labs/platform/stress-test.md", file_47, sizeof file_47},
    {"labs/scale-out/enhancements.md", file_48, sizeof file_48},
    {"labs/scale-out/execute.md", file_49, sizeof file_49},
    {"labs/scale-out/images/migration.svg", file_50, sizeof file_50},
    {"labs/scale-out/overview.md", file_51, sizeof file_51},
    {"labs/scale-out/setup.md", file_52, sizeof file_52},
    {"labs/scale-up/enhancements.md", file_53, sizeof file_53},
    {"labs/scale-up/execute.md", file_54, sizeof file_54},
    {"labs/scale-up/images/duplicate-write.svg", file_55, sizeof file_55},
    {"labs/scale-up/overview.md", file_56, sizeof file_56},
    {"labs/scale-up/setup.md", file_57, sizeof file_57},
    {"released/0.1.0+202612230745/elastic/consensus.md", file_58, sizeof file_58},
    {"released/0.1.0+202612230745/elastic/manager.md", file_59, sizeof file_59},
    {"released/0.1.0+202612230745/elastic/multi-region.md", file_60, sizeof file_60},
    {"released/0.1.0+202612230745/elastic/nodes.md", file_61, sizeof file_61},
    {"released/0.1.0+202612230745/elastic/rebalancing.md", file_62, sizeof file_62},
    {"released/0.1.0+202612230745/elastic/resource-scaling.md", file_63, sizeof file_63},
    {"released/0.1.0+202612230745/elastic/transactions.md", file_64, sizeof file_64},
    {"released/0.1.0+202612230745/mongodb/auto-scaling.md", file_65, sizeof file_65},
    {"released/0.1.0+202612230745/mongodb/connection-pools.md", file_66, sizeof file_66},
    {"released/0.1.0+202612230745/mongodb/regional-reads.md", file_67, sizeof file_67},
    {"released/0.1.0+202612230745/mongodb/shard-keys.md", file_68, sizeof file_68},
    {"released/0.1.0+202612230745/mongodb/sharded-cluster.md", file_69, sizeof file_69},
    {"released/0.1.0+202612230745/patterns/architecture.md", file_70, sizeof file_70},
    {"released/0.1.0+202612230745/patterns/cap.md", file_71, sizeof file_71},
    {"released/0.1.0+202612230745/patterns/load-balancing.md", file_72, sizeof file_72},
    {"released/0.1.0+202612230745/patterns/partitioning.md", file_73, sizeof file_73},
    {"released/0.1.0+202612230745/patterns/scaling.md", file_74, sizeof file_74},
    {"released/0.1.0+202612230745/patterns/statelessness.md", file_75, sizeof file_75},
    {"released/0.1.0+202612230745/platform/database-scaling.md", file_76, sizeof file_76},
    {"released/0.1.0+202612230745/platform/stress-test.md", file_77, sizeof file_77},
    {"released/0.1.0+202612230745/scale-out/execute.md", file_78, sizeof file_78},
    {"released/0.1.0+202612230745/scale-out/overview.md", file_79, sizeof file_79},
    {"released/0.1.0+202612230745/scale-out/setup.md", file_80, sizeof file_80},
    {"released/0.1.0+202612230745/scale-up/execute.md", file_81, sizeof file_81},
    {"released/0.1.0+202612230745/scale-up/overview.md", file_82, sizeof file_82},
    {"released/0.1.0+202612230745/scale-up/setup.md", file_83, sizeof file_83},
    {"released/0.1.0/elastic/resource-scaling.md", file_84, sizeof file_84},
    {"released/0.1.0/patterns/architecture.md", file_85, sizeof file_85},
    {"released/0.1.0/scale-up/execute.md", file_86, sizeof file_86},
    {"released/0.1.0/scale-up/overview.md", file_87, sizeof file_87},
    {"released/0.1.0/scale-up/setup.md", file_88, sizeof file_88},
    {"released/0.2.0/elastic/consensus.md", file_89, sizeof file_89},
    {"released/0.2.0/elastic/manager.md", file_90, sizeof file_90},
    {"released/0.2.0/elastic/multi-region.md", file_91, sizeof file_91},
    {"released/0.2.0/elastic/nodes.md", file_92, sizeof file_92},
    {"released/0.2.0/elastic/rebalancing.md", file_93, sizeof file_93},
    {"released/0.2.0/elastic/resource-scaling.md", file_94, sizeof file_94},
    {"released/0.2.0/elastic/transactions.md", file_95, sizeof file_95},
    {"released/0.2.0/mongodb/auto-scaling.md", file_96, sizeof file_96},
    {"released/0.2.0/mongodb/connection-pools.md", file_97, sizeof file_97},
    {"released/0.2.0/mongodb/regional-reads.md", file_98, sizeof file_98},
    {"released/0.2.0/mongodb/shard-keys.md", file_99, sizeof file_99},
    {"released/0.2.0/mongodb/sharded-cluster.md", file_100, sizeof file_100},
    {"released/0.2.0/patterns/architecture.md", file_101, sizeof file_101},
    {"released/0.2.0/patterns/cap.md", file_102, sizeof file_102},
    {"released/0.2.0/patterns/load-balancing.md", file_103, sizeof file_103},
    {"released/0.2.0/patterns/partitioning.md", file_104, sizeof file_104},
    {"released/0.2.0/patterns/scaling.md", file_105, sizeof file_105},
    {"released/0.2.0/patterns/statelessness.md", file_106, sizeof file_106},
    {"released/0.2.0/platform/database-scaling.md", file_107, sizeof file_107},
    {"released/0.2.0/platform/stress-test.md", file_108, sizeof file_108},
    {"released/0.2.0/scale-out/execute.md", file_109, sizeof file_109},
    {"released/0.2.0/scale-out/overview.md", file_110, sizeof file_110},
    {"released/0.2.0/scale-out/setup.md", file_111, sizeof file_111},
    {"released/0.2.0/scale-up/execute.md", file_112, sizeof file_112},
    {"released/0.2.0/scale-up/overview.md", file_113, sizeof file_113},
    {"released/0.2.0/scale-up/setup.md", file_114, sizeof file_114},
    {"released/0.3.0/scale-up/setup.md", file_115, sizeof file_115},
    {"released/0.4.0/elastic/consensus.md", file_116, sizeof file_116},
    {"released/0.4.0/elastic/images/version-vectors.svg", file_117, sizeof file_117},
    {"released/0.4.0/elastic/manager.md", file_118, sizeof file_118},
    {"released/0.4.0/elastic/multi-region.md", file_119, sizeof file_119},
    {"released/0.4.0/elastic/nodes.md", file_120, sizeof file_120},
    {"released/0.4.0/elastic/rebalancing.md", file_121, sizeof file_121},
    {"released/0.4.0/elastic/resource-scaling.md", file_122, sizeof file_122},
    {"released/0.4.0/elastic/transactions.md", file_123, sizeof file_123},
    {"released/0.4.0/mongodb/auto-scaling.md", file_124, sizeof file_124},
    {"released/0.4.0/mongodb/connection-pools.md", file_125, sizeof file_125},
    {"released/0.4.0/mongodb/data/parcels.csv", file_126, sizeof file_126},
    {"released/0.4.0/mongodb/images/causal-read.svg", file_127, sizeof file_127},
    {"released/0.4.0/mongodb/images/chunk-boundaries.svg", file_128, sizeof file_128},
    {"released/0.4.0/mongodb/images/hpa-loop.svg", file_129, sizeof file_129},
    {"released/0.4.0/mongodb/regional-reads.md", file_130, sizeof file_130},
    {"released/0.4.0/mongodb/removing-a-shard.md", file_131, sizeof file_131},
    {"released/0.4.0/mongodb/safe-writes.md", file_132, sizeof file_132},
    {"released/0.4.0/mongodb/shard-keys.md", file_133, sizeof file_133},
    {"released/0.4.0/mongodb/sharded-cluster.md", file_134, sizeof file_134},
    {"released/0.4.0/patterns/architecture.md", file_135, sizeof file_135},
    {"released/0.4.0/patterns/cap.md", file_136, sizeof file_136},
    {"released/0.4.0/patterns/load-balancing.md", file_137, sizeof file_137},
    {"released/0.4.0/patterns/partitioning.md", file_138, sizeof file_138},
    {"released/0.4.0/patterns/scaling.md", file_139, sizeof file_139},
    {"released/0.4.0/patterns/statelessness.md", file_140, sizeof file_140},
    {"released/0.4.0/platform/database-scaling.md", file_141, sizeof file_141},
    {"released/0.4.0/platform/images/synchronous.svg", file_142, sizeof file_142},
    {"released/0.4.0/platform/stress-test.md", file_143, sizeof file_143},
    {"released/0.4.0/scale-out/execute.md", file_144, sizeof file_144},
    {"released/0.4.0/scale-out/images/migration.svg", file_145, sizeof file_145},
    {"released/0.4.0/scale-out/overview.md", file_146, sizeof file_146},
    {"released/0.4.0/scale-out/setup.md", file_147, sizeof file_147},
    {"released/0.4.0/scale-up/execute.md", file_148, sizeof file_148},
    {"released/0.4.0/scale-up/images/duplicate-write.svg", file_149, sizeof file_149},
    {"released/0.4.0/scale-up/overview.md", file_150, sizeof file_150},
    {"released/0.4.0/scale-up/setup.md", file_151, sizeof file_151},
    {"released/0.5.0/elastic/consensus.md", file_152, sizeof file_152},
    {"released/0.5.0/elastic/images/version-vectors.svg", file_153, sizeof file_153},
    {"released/0.5.0/elastic/manager.md", file_154, sizeof file_154},
    {"released/0.5.0/elastic/multi-region.md", file_155, sizeof file_155},
    {"released/0.5.0/elastic/nodes.md", file_156, sizeof file_156},
    {"released/0.5.0/elastic/rebalancing.md", file_157, sizeof file_157},
    {"released/0.5.0/elastic/resource-scaling.md", file_158, sizeof file_158},
    {"released/0.5.0/elastic/transactions.md", file_159, sizeof file_159},
    {"released/0.5.0/mongodb/auto-scaling.md", file_160, sizeof file_160},
    {"released/0.5.0/mongodb/connection-pools.md", file_161, sizeof file_161},
    {"released/0.5.0/mongodb/data/parcels.csv", file_162, sizeof file_162},
    {"released/0.5.0/mongodb/images/causal-read.svg", file_163, sizeof file_163},
    {"released/0.5.0/mongodb/images/chunk-boundaries.svg", file_164, sizeof file_164},
    {"released/0.5.0/mongodb/images/hpa-loop.svg", file_165, sizeof file_165},
    {"released/0.5.0/mongodb/regional-reads.md", file_166, sizeof file_166},
    {"released/0.5.0/mongodb/removing-a-shard.md", file_167, sizeof file_167},
    {"released/0.5.0/mongodb/safe-writes.md", file_168, sizeof file_168},
    {"released/0.5.0/mongodb/shard-keys.md", file_169, sizeof file_169},
    {"released/0.5.0/mongodb/sharded-cluster.md", file_170, sizeof file_170},
    {"released/0.5.0/patterns/architecture.md", file_171, sizeof file_171},
    {"released/0.5.0/patterns/cap.md", file_172, sizeof file_172},
    {"released/0.5.0/patterns/images/sale-load.svg", file_173, sizeof file_173},
    {"released/0.5.0/patterns/load-balancing.md", file_174, sizeof file_174},
    {"released/0.5.0/patterns/partitioning.md", file_175, sizeof file_175},
    {"released/0.5.0/patterns/scaling.md", file_176, sizeof file_176},
    {"released/0.5.0/patterns/statelessness.md", file_177, sizeof file_177},
    {"released/0.5.0/platform/database-scaling.md", file_178, sizeof file_178},
    {"released/0.5.0/platform/stress-test.md", file_179, sizeof file_179},
    {"released/0.5.0/scale-out/execute.md", file_180, sizeof file_180},
    {"released/0.5.0/scale-out/images/migration.svg", file_181, sizeof file_181},
    {"released/0.5.0/scale-out/overview.md", file_182, sizeof file_182},
    {"released/0.5.0/scale-out/setup.md", file_183, sizeof file_183},
    {"released/0.5.0/scale-up/execute.md", file_184, sizeof file_184},
    {"released/0.5.0/scale-up/images/duplicate-write.svg", file_185, sizeof file_185},
    {"released/0.5.0/scale-up/overview.md", file_186, sizeof file_186},
    {"released/0.5.0/scale-up/setup.md", file_187, sizeof file_187},
    {"released/0.6.0/elastic/consensus.md", file_188, sizeof file_188},
    {"released/0.6.0/elastic/images/version-vectors.svg", file_189, sizeof file_189},
    {"released/0.6.0/elastic/manager.md", file_190, sizeof file_190},
    {"released/0.6.0/elastic/multi-region.md", file_191, sizeof file_191},
    {"released/0.6.0/elastic/nodes.md", file_192, sizeof file_192},
    {"released/0.6.0/elastic/rebalancing.md", file_193, sizeof file_193},
    {"released/0.6.0/elastic/resource-scaling.md", file_194, sizeof file_194},
    {"released/0.6.0/elastic/transactions.md", file_195, sizeof file_195},
    {"released/0.6.0/mongodb/auto-scaling.md", file_196, sizeof file_196},
    {"released/0.6.0/mongodb/connection-pools.md", file_197, sizeof file_197},
    {"released/0.6.0/mongodb/data/parcels.csv", file_198, sizeof file_198},
    {"released/0.6.0/mongodb/images/chunk-boundaries.svg", file_199, sizeof file_199},
    {"released/0.6.0/mongodb/regional-reads.md", file_200, sizeof file_200},
    {"released/0.6.0/mongodb/removing-a-shard.md", file_201, sizeof file_201},
    {"released/0.6.0/mongodb/safe-writes.md", file_202, sizeof file_202},
    {"released/0.6.0/mongodb/shard-keys.md", file_203, sizeof file_203},
    {"released/0.6.0/mongodb/sharded-cluster.md", file_204, sizeof file_204},
    {"released/0.6.0/on-call/checkout.md", file_205, sizeof file_205},
    {"released/0.6.0/on-call/full-disk.md", file_206, sizeof file_206},
    {"released/0.6.0/on-call/slow-writes.md", file_207, sizeof file_207},
    {"released/0.6.0/patterns/architecture.md", file_208, sizeof file_208},
    {"released/0.6.0/patterns/caching.md", file_209, sizeof file_209},
    {"released/0.6.0/patterns/cap.md", file_210, sizeof file_210},
    {"released/0.6.0/patterns/images/sale-load.svg", file_211, sizeof file_211},
    {"released/0.6.0/patterns/load-balancing.md", file_212, sizeof file_212},
    {"released/0.6.0/patterns/partitioning.md", file_213, sizeof file_213},
    {"released/0.6.0/patterns/resilience.md", file_214, sizeof file_214},
    {"released/0.6.0/patterns/scaling.md", file_215, sizeof file_215},
    {"released/0.6.0/patterns/statelessness.md", file_216, sizeof file_216},
    {"released/0.6.0/platform/database-scaling.md", file_217, sizeof file_217},
    {"released/0.6.0/platform/stress-test.md", file_218, sizeof file_218},
    {"released/0.6.0/scale-out/execute.md", file_219, sizeof file_219},
    {"released/0.6.0/scale-out/images/migration.svg", file_220, sizeof file_220},
    {"released/0.6.0/scale-out/overview.md", file_221, sizeof file_221},
    {"released/0.6.0/scale-out/setup.md", file_222, sizeof file_222},
    {"released/0.6.0/scale-up/execute.md", file_223, sizeof file_223},
    {"released/0.6.0/scale-up/images/duplicate-write.svg", file_224, sizeof file_224},
    {"released/0.6.0/scale-up/overview.md", file_225, sizeof file_225},
    {"released/0.6.0/scale-up/setup.md", file_226, sizeof file_226},
};

size_t bundled_file_count(void) { return sizeof files / sizeof files[0]; }

const struct bundled_file *bundled_file(size_t index) { return &files[index]; }
