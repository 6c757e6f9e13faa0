// Written by `make bundle`.
#include "bundled_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char file_0[] = {
#embed "../../../Docs/Changelog.md"
};

static const unsigned char file_1[] = {
#embed "../../../Docs/README.md"
};

static const unsigned char file_2[] = {
#embed "../../../Docs/connect/Drivers.md"
};

static const unsigned char file_3[] = {
#embed "../../../Docs/connect/RealCluster.md"
};

static const unsigned char file_4[] = {
#embed "../../../Docs/connect/ShardKeys.md"
};

static const unsigned char file_5[] = {
#embed "../../../Docs/format/Checks.md"
};

static const unsigned char file_6[] = {
#embed "../../../Docs/format/Constraints.md"
};

static const unsigned char file_7[] = {
#embed "../../../Docs/format/Controls.md"
};

static const unsigned char file_8[] = {
#embed "../../../Docs/format/Data.md"
};

static const unsigned char file_9[] = {
#embed "../../../Docs/format/Diagnosis.md"
};

static const unsigned char file_10[] = {
#embed "../../../Docs/format/Exercises.md"
};

static const unsigned char file_11[] = {
#embed "../../../Docs/format/Pictures.md"
};

static const unsigned char file_12[] = {
#embed "../../../Docs/format/Questions.md"
};

static const unsigned char file_13[] = {
#embed "../../../Docs/format/Text.md"
};

static const unsigned char file_14[] = {
#embed "../../../Docs/images/assignments.png"
};

static const unsigned char file_15[] = {
#embed "../../../Docs/images/dashboard.png"
};

static const unsigned char file_16[] = {
#embed "../../../Docs/images/demo.png"
};

static const unsigned char file_17[] = {
#embed "../../../Docs/images/download-grades.png"
};

static const unsigned char file_18[] = {
#embed "../../../Docs/images/exam.png"
};

static const unsigned char file_19[] = {
#embed "../../../Docs/images/extensions.png"
};

static const unsigned char file_20[] = {
#embed "../../../Docs/images/first-lab-1.png"
};

static const unsigned char file_21[] = {
#embed "../../../Docs/images/first-lab-2.png"
};

static const unsigned char file_22[] = {
#embed "../../../Docs/images/first-lab-3.png"
};

static const unsigned char file_23[] = {
#embed "../../../Docs/images/first-lab-4.png"
};

static const unsigned char file_24[] = {
#embed "../../../Docs/images/grade.png"
};

static const unsigned char file_25[] = {
#embed "../../../Docs/images/gradebook.png"
};

static const unsigned char file_26[] = {
#embed "../../../Docs/images/guide.png"
};

static const unsigned char file_27[] = {
#embed "../../../Docs/images/homework.png"
};

static const unsigned char file_28[] = {
#embed "../../../Docs/images/lab.png"
};

static const unsigned char file_29[] = {
#embed "../../../Docs/images/pack.png"
};

static const unsigned char file_30[] = {
#embed "../../../Docs/images/people.png"
};

static const unsigned char file_31[] = {
#embed "../../../Docs/images/preview.png"
};

static const unsigned char file_32[] = {
#embed "../../../Docs/images/projector.png"
};

static const unsigned char file_33[] = {
#embed "../../../Docs/images/regrade.png"
};

static const unsigned char file_34[] = {
#embed "../../../Docs/images/rehearsal.png"
};

static const unsigned char file_35[] = {
#embed "../../../Docs/images/scene-account.png"
};

static const unsigned char file_36[] = {
#embed "../../../Docs/images/scene-balancers.png"
};

static const unsigned char file_37[] = {
#embed "../../../Docs/images/scene-capacity.png"
};

static const unsigned char file_38[] = {
#embed "../../../Docs/images/scene-cloud.png"
};

static const unsigned char file_39[] = {
#embed "../../../Docs/images/scene-documents.png"
};

static const unsigned char file_40[] = {
#embed "../../../Docs/images/scene-hashing.png"
};

static const unsigned char file_41[] = {
#embed "../../../Docs/images/scene-index.png"
};

static const unsigned char file_42[] = {
#embed "../../../Docs/images/scene-load-test.png"
};

static const unsigned char file_43[] = {
#embed "../../../Docs/images/scene-oplog.png"
};

static const unsigned char file_44[] = {
#embed "../../../Docs/images/scene-pools.png"
};

static const unsigned char file_45[] = {
#embed "../../../Docs/images/scene-purchase.png"
};

static const unsigned char file_46[] = {
#embed "../../../Docs/images/scene-queries.png"
};

static const unsigned char file_47[] = {
#embed "../../../Docs/images/scene-race.png"
};

static const unsigned char file_48[] = {
#embed "../../../Docs/images/scene-regions.png"
};

static const unsigned char file_49[] = {
#embed "../../../Docs/images/scene-replicas.png"
};

static const unsigned char file_50[] = {
#embed "../../../Docs/images/scene-requests.png"
};

static const unsigned char file_51[] = {
#embed "../../../Docs/images/scene-ring.png"
};

static const unsigned char file_52[] = {
#embed "../../../Docs/images/scene-scalers.png"
};

static const unsigned char file_53[] = {
#embed "../../../Docs/images/scene-services.png"
};

static const unsigned char file_54[] = {
#embed "../../../Docs/images/scene-shards.png"
};

static const unsigned char file_55[] = {
#embed "../../../Docs/images/scene-transactions.png"
};

static const unsigned char file_56[] = {
#embed "../../../Docs/images/verify.png"
};

static const unsigned char file_57[] = {
#embed "../../../Docs/images/written-answer.png"
};

static const unsigned char file_58[] = {
#embed "../../../Docs/internals/Architecture.md"
};

static const unsigned char file_59[] = {
#embed "../../../Docs/internals/Contributing.md"
};

static const unsigned char file_60[] = {
#embed "../../../Docs/internals/Glossary.md"
};

static const unsigned char file_61[] = {
#embed "../../../Docs/internals/Performance.md"
};

static const unsigned char file_62[] = {
#embed "../../../Docs/internals/Simulation.md"
};

static const unsigned char file_63[] = {
#embed "../../../Docs/learn/Browser.md"
};

static const unsigned char file_64[] = {
#embed "../../../Docs/learn/Cluster.md"
};

static const unsigned char file_65[] = {
#embed "../../../Docs/learn/FirstLab.md"
};

static const unsigned char file_66[] = {
#embed "../../../Docs/learn/Labs.md"
};

static const unsigned char file_67[] = {
#embed "../../../Docs/learn/Terminal.md"
};

static const unsigned char file_68[] = {
#embed "../../../Docs/learn/Terms.md"
};

static const unsigned char file_69[] = {
#embed "../../../Docs/operate/Deployment.md"
};

static const unsigned char file_70[] = {
#embed "../../../Docs/operate/Installing.md"
};

static const unsigned char file_71[] = {
#embed "../../../Docs/operate/Monitoring.md"
};

static const unsigned char file_72[] = {
#embed "../../../Docs/operate/Stores.md"
};

static const unsigned char file_73[] = {
#embed "../../../Docs/operate/Upgrading.md"
};

static const unsigned char file_74[] = {
#embed "../../../Docs/reference/ClusterCompatibility.md"
};

static const unsigned char file_75[] = {
#embed "../../../Docs/reference/Commands.md"
};

static const unsigned char file_76[] = {
#embed "../../../Docs/reference/Compatibility.md"
};

static const unsigned char file_77[] = {
#embed "../../../Docs/reference/Connections.md"
};

static const unsigned char file_78[] = {
#embed "../../../Docs/reference/Grading.md"
};

static const unsigned char file_79[] = {
#embed "../../../Docs/reference/LabFormat.md"
};

static const unsigned char file_80[] = {
#embed "../../../Docs/reference/Limits.md"
};

static const unsigned char file_81[] = {
#embed "../../../Docs/reference/Lint.md"
};

static const unsigned char file_82[] = {
#embed "../../../Docs/reference/Metrics.md"
};

static const unsigned char file_83[] = {
#embed "../../../Docs/reference/Models.md"
};

static const unsigned char file_84[] = {
#embed "../../../Docs/reference/PromQL.md"
};

static const unsigned char file_85[] = {
#embed "../../../Docs/reference/Scenes.md"
};

static const unsigned char file_86[] = {
#embed "../../../Docs/reference/ServiceModels.md"
};

static const unsigned char file_87[] = {
#embed "../../../Docs/reference/Shell.md"
};

static const unsigned char file_88[] = {
#embed "../../../Docs/shell/alerts.md"
};

static const unsigned char file_89[] = {
#embed "../../../Docs/shell/app.md"
};

static const unsigned char file_90[] = {
#embed "../../../Docs/shell/atlas.md"
};

static const unsigned char file_91[] = {
#embed "../../../Docs/shell/bulk.md"
};

static const unsigned char file_92[] = {
#embed "../../../Docs/shell/bulkfind.md"
};

static const unsigned char file_93[] = {
#embed "../../../Docs/shell/charts.md"
};

static const unsigned char file_94[] = {
#embed "../../../Docs/shell/cluster.md"
};

static const unsigned char file_95[] = {
#embed "../../../Docs/shell/collection.md"
};

static const unsigned char file_96[] = {
#embed "../../../Docs/shell/cost.md"
};

static const unsigned char file_97[] = {
#embed "../../../Docs/shell/cursor.md"
};

static const unsigned char file_98[] = {
#embed "../../../Docs/shell/database.md"
};

static const unsigned char file_99[] = {
#embed "../../../Docs/shell/databases.md"
};

static const unsigned char file_100[] = {
#embed "../../../Docs/shell/ec2.md"
};

static const unsigned char file_101[] = {
#embed "../../../Docs/shell/elastic.md"
};

static const unsigned char file_102[] = {
#embed "../../../Docs/shell/events.md"
};

static const unsigned char file_103[] = {
#embed "../../../Docs/shell/explainable.md"
};

static const unsigned char file_104[] = {
#embed "../../../Docs/shell/faults.md"
};

static const unsigned char file_105[] = {
#embed "../../../Docs/shell/files.md"
};

static const unsigned char file_106[] = {
#embed "../../../Docs/shell/functions.md"
};

static const unsigned char file_107[] = {
#embed "../../../Docs/shell/language.md"
};

static const unsigned char file_108[] = {
#embed "../../../Docs/shell/load.md"
};

static const unsigned char file_109[] = {
#embed "../../../Docs/shell/metrics.md"
};

static const unsigned char file_110[] = {
#embed "../../../Docs/shell/mongo.md"
};

static const unsigned char file_111[] = {
#embed "../../../Docs/shell/nodes.md"
};

static const unsigned char file_112[] = {
#embed "../../../Docs/shell/pools.md"
};

static const unsigned char file_113[] = {
#embed "../../../Docs/shell/prometheus.md"
};

static const unsigned char file_114[] = {
#embed "../../../Docs/shell/rebalancer.md"
};

static const unsigned char file_115[] = {
#embed "../../../Docs/shell/regions.md"
};

static const unsigned char file_116[] = {
#embed "../../../Docs/shell/rs.md"
};

static const unsigned char file_117[] = {
#embed "../../../Docs/shell/saga.md"
};

static const unsigned char file_118[] = {
#embed "../../../Docs/shell/scaler.md"
};

static const unsigned char file_119[] = {
#embed "../../../Docs/shell/servers.md"
};

static const unsigned char file_120[] = {
#embed "../../../Docs/shell/session.md"
};

static const unsigned char file_121[] = {
#embed "../../../Docs/shell/sh.md"
};

static const unsigned char file_122[] = {
#embed "../../../Docs/shell/stress.md"
};

static const unsigned char file_123[] = {
#embed "../../../Docs/shell/traffic.md"
};

static const unsigned char file_124[] = {
#embed "../../../Docs/teach/Assignments.md"
};

static const unsigned char file_125[] = {
#embed "../../../Docs/teach/Classes.md"
};

static const unsigned char file_126[] = {
#embed "../../../Docs/teach/Exams.md"
};

static const unsigned char file_127[] = {
#embed "../../../Docs/teach/FirstClass.md"
};

static const unsigned char file_128[] = {
#embed "../../../Docs/teach/Grades.md"
};

static const unsigned char file_129[] = {
#embed "../../../Docs/teach/LTI.md"
};

static const unsigned char file_130[] = {
#embed "../../../Docs/teach/Planning.md"
};

static const unsigned char file_131[] = {
#embed "../../../Docs/teach/Presenting.md"
};

static const unsigned char file_132[] = {
#embed "../../../Docs/teach/Privacy.md"
};

static const unsigned char file_133[] = {
#embed "../../../Docs/teach/Regrading.md"
};

static const unsigned char file_134[] = {
#embed "../../../Docs/teach/Verifying.md"
};

static const unsigned char file_135[] = {
#embed "../../../Docs/write/Cases.md"
};

static const unsigned char file_136[] = {
#embed "../../../Docs/write/Courses.md"
};

static const unsigned char file_137[] = {
#embed "../../../Docs/write/Designs.md"
};

static const unsigned char file_138[] = {
#embed "../../../Docs/write/Editors.md"
};

static const unsigned char file_139[] = {
#embed "../../../Docs/write/FirstLab.md"
};

static const unsigned char file_140[] = {
#embed "../../../Docs/write/Puzzles.md"
};

static const unsigned char file_141[] = {
#embed "../../../Docs/write/Races.md"
};

static const unsigned char file_142[] = {
#embed "../../../Docs/write/Tutorials.md"
};

static const unsigned char file_143[] = {
#embed "../../../labs/courses/elastic-scaling.md"
};

static const unsigned char file_144[] = {
#embed "../../../labs/courses/mongodb-at-scale.md"
};

static const unsigned char file_145[] = {
#embed "../../../labs/courses/on-call.md"
};

static const unsigned char file_146[] = {
#embed "../../../labs/courses/operations.md"
};

static const unsigned char file_147[] = {
#embed "../../../labs/courses/own-database.md"
};

static const unsigned char file_148[] = {
#embed "../../../labs/courses/platform.md"
};

static const unsigned char file_149[] = {
#embed "../../../labs/courses/puzzles.md"
};

static const unsigned char file_150[] = {
#embed "../../../labs/courses/scalability-patterns.md"
};

static const unsigned char file_151[] = {
#embed "../../../labs/courses/scale-out.md"
};

static const unsigned char file_152[] = {
#embed "../../../labs/courses/sharding.md"
};

static const unsigned char file_153[] = {
#embed "../../../labs/elastic/consensus.md"
};

static const unsigned char file_154[] = {
#embed "../../../labs/elastic/consensus.test.md"
};

static const unsigned char file_155[] = {
#embed "../../../labs/elastic/enhancements.md"
};

static const unsigned char file_156[] = {
#embed "../../../labs/elastic/images/daily-load.svg"
};

static const unsigned char file_157[] = {
#embed "../../../labs/elastic/manager.md"
};

static const unsigned char file_158[] = {
#embed "../../../labs/elastic/manager.test.md"
};

static const unsigned char file_159[] = {
#embed "../../../labs/elastic/multi-region.md"
};

static const unsigned char file_160[] = {
#embed "../../../labs/elastic/multi-region.test.md"
};

static const unsigned char file_161[] = {
#embed "../../../labs/elastic/nodes.md"
};

static const unsigned char file_162[] = {
#embed "../../../labs/elastic/nodes.test.md"
};

static const unsigned char file_163[] = {
#embed "../../../labs/elastic/rebalancing.md"
};

static const unsigned char file_164[] = {
#embed "../../../labs/elastic/rebalancing.test.md"
};

static const unsigned char file_165[] = {
#embed "../../../labs/elastic/resource-scaling.md"
};

static const unsigned char file_166[] = {
#embed "../../../labs/elastic/resource-scaling.test.md"
};

static const unsigned char file_167[] = {
#embed "../../../labs/elastic/transactions.md"
};

static const unsigned char file_168[] = {
#embed "../../../labs/elastic/transactions.test.md"
};

static const unsigned char file_169[] = {
#embed "../../../labs/mongodb/auto-scaling.md"
};

static const unsigned char file_170[] = {
#embed "../../../labs/mongodb/auto-scaling.test.md"
};

static const unsigned char file_171[] = {
#embed "../../../labs/mongodb/connection-pools.md"
};

static const unsigned char file_172[] = {
#embed "../../../labs/mongodb/connection-pools.test.md"
};

static const unsigned char file_173[] = {
#embed "../../../labs/mongodb/data/customers.csv"
};

static const unsigned char file_174[] = {
#embed "../../../labs/mongodb/data/modelling.js"
};

static const unsigned char file_175[] = {
#embed "../../../labs/mongodb/data/orders.jsonl"
};

static const unsigned char file_176[] = {
#embed "../../../labs/mongodb/data/parcels.csv"
};

static const unsigned char file_177[] = {
#embed "../../../labs/mongodb/documents.md"
};

static const unsigned char file_178[] = {
#embed "../../../labs/mongodb/enhancements.md"
};

static const unsigned char file_179[] = {
#embed "../../../labs/mongodb/images/causal-read.svg"
};

static const unsigned char file_180[] = {
#embed "../../../labs/mongodb/images/chunk-boundaries.svg"
};

static const unsigned char file_181[] = {
#embed "../../../labs/mongodb/images/hpa-loop.svg"
};

static const unsigned char file_182[] = {
#embed "../../../labs/mongodb/modelling.md"
};

static const unsigned char file_183[] = {
#embed "../../../labs/mongodb/modelling.test.md"
};

static const unsigned char file_184[] = {
#embed "../../../labs/mongodb/queries.md"
};

static const unsigned char file_185[] = {
#embed "../../../labs/mongodb/queries.test.md"
};

static const unsigned char file_186[] = {
#embed "../../../labs/mongodb/regional-reads.md"
};

static const unsigned char file_187[] = {
#embed "../../../labs/mongodb/regional-reads.test.md"
};

static const unsigned char file_188[] = {
#embed "../../../labs/mongodb/removing-a-shard.md"
};

static const unsigned char file_189[] = {
#embed "../../../labs/mongodb/removing-a-shard.test.md"
};

static const unsigned char file_190[] = {
#embed "../../../labs/mongodb/safe-writes.md"
};

static const unsigned char file_191[] = {
#embed "../../../labs/mongodb/safe-writes.test.md"
};

static const unsigned char file_192[] = {
#embed "../../../labs/mongodb/shard-keys.md"
};

static const unsigned char file_193[] = {
#embed "../../../labs/mongodb/shard-keys.test.md"
};

static const unsigned char file_194[] = {
#embed "../../../labs/mongodb/sharded-cluster.md"
};

static const unsigned char file_195[] = {
#embed "../../../labs/mongodb/sharded-cluster.test.md"
};

static const unsigned char file_196[] = {
#embed "../../../labs/mongodb/unique-values.md"
};

static const unsigned char file_197[] = {
#embed "../../../labs/mongodb/unique-values.test.md"
};

static const unsigned char file_198[] = {
#embed "../../../labs/on-call/checkout.md"
};

static const unsigned char file_199[] = {
#embed "../../../labs/on-call/checkout.test.md"
};

static const unsigned char file_200[] = {
#embed "../../../labs/on-call/full-disk.md"
};

static const unsigned char file_201[] = {
#embed "../../../labs/on-call/full-disk.test.md"
};

static const unsigned char file_202[] = {
#embed "../../../labs/on-call/images/checkout.svg"
};

static const unsigned char file_203[] = {
#embed "../../../labs/on-call/images/full-disk.svg"
};

static const unsigned char file_204[] = {
#embed "../../../labs/on-call/images/slow-queries.svg"
};

static const unsigned char file_205[] = {
#embed "../../../labs/on-call/images/slow-writes.svg"
};

static const unsigned char file_206[] = {
#embed "../../../labs/on-call/slow-queries.md"
};

static const unsigned char file_207[] = {
#embed "../../../labs/on-call/slow-queries.test.md"
};

static const unsigned char file_208[] = {
#embed "../../../labs/on-call/slow-writes.md"
};

static const unsigned char file_209[] = {
#embed "../../../labs/on-call/slow-writes.test.md"
};

static const unsigned char file_210[] = {
#embed "../../../labs/operations/maintenance.md"
};

static const unsigned char file_211[] = {
#embed "../../../labs/operations/maintenance.test.md"
};

static const unsigned char file_212[] = {
#embed "../../../labs/operations/migration.md"
};

static const unsigned char file_213[] = {
#embed "../../../labs/operations/migration.test.md"
};

static const unsigned char file_214[] = {
#embed "../../../labs/operations/restore.md"
};

static const unsigned char file_215[] = {
#embed "../../../labs/operations/restore.test.md"
};

static const unsigned char file_216[] = {
#embed "../../../labs/patterns/architecture.md"
};

static const unsigned char file_217[] = {
#embed "../../../labs/patterns/architecture.test.md"
};

static const unsigned char file_218[] = {
#embed "../../../labs/patterns/caching.md"
};

static const unsigned char file_219[] = {
#embed "../../../labs/patterns/caching.test.md"
};

static const unsigned char file_220[] = {
#embed "../../../labs/patterns/cap.md"
};

static const unsigned char file_221[] = {
#embed "../../../labs/patterns/cap.test.md"
};

static const unsigned char file_222[] = {
#embed "../../../labs/patterns/enhancements.md"
};

static const unsigned char file_223[] = {
#embed "../../../labs/patterns/load-balancing.md"
};

static const unsigned char file_224[] = {
#embed "../../../labs/patterns/load-balancing.test.md"
};

static const unsigned char file_225[] = {
#embed "../../../labs/patterns/partitioning.md"
};

static const unsigned char file_226[] = {
#embed "../../../labs/patterns/partitioning.test.md"
};

static const unsigned char file_227[] = {
#embed "../../../labs/patterns/resilience.md"
};

static const unsigned char file_228[] = {
#embed "../../../labs/patterns/resilience.test.md"
};

static const unsigned char file_229[] = {
#embed "../../../labs/patterns/scaling.md"
};

static const unsigned char file_230[] = {
#embed "../../../labs/patterns/scaling.test.md"
};

static const unsigned char file_231[] = {
#embed "../../../labs/patterns/statelessness.md"
};

static const unsigned char file_232[] = {
#embed "../../../labs/patterns/statelessness.test.md"
};

static const unsigned char file_233[] = {
#embed "../../../labs/platform/alerts.md"
};

static const unsigned char file_234[] = {
#embed "../../../labs/platform/alerts.test.md"
};

static const unsigned char file_235[] = {
#embed "../../../labs/platform/database-scaling.md"
};

static const unsigned char file_236[] = {
#embed "../../../labs/platform/database-scaling.test.md"
};

static const unsigned char file_237[] = {
#embed "../../../labs/platform/enhancements.md"
};

static const unsigned char file_238[] = {
#embed "../../../labs/platform/images/synchronous.svg"
};

static const unsigned char file_239[] = {
#embed "../../../labs/platform/stress-test.md"
};

static const unsigned char file_240[] = {
#embed "../../../labs/platform/stress-test.test.md"
};

static const unsigned char file_241[] = {
#embed "../../../labs/puzzles/hot-chunks.md"
};

static const unsigned char file_242[] = {
#embed "../../../labs/puzzles/hot-chunks.test.md"
};

static const unsigned char file_243[] = {
#embed "../../../labs/puzzles/one-index.md"
};

static const unsigned char file_244[] = {
#embed "../../../labs/puzzles/one-index.test.md"
};

static const unsigned char file_245[] = {
#embed "../../../labs/puzzles/shard-key.md"
};

static const unsigned char file_246[] = {
#embed "../../../labs/puzzles/shard-key.test.md"
};

static const unsigned char file_247[] = {
#embed "../../../labs/puzzles/votes.md"
};

static const unsigned char file_248[] = {
#embed "../../../labs/puzzles/votes.test.md"
};

static const unsigned char file_249[] = {
#embed "../../../labs/puzzles/zones.md"
};

static const unsigned char file_250[] = {
#embed "../../../labs/puzzles/zones.test.md"
};

static const unsigned char file_251[] = {
#embed "../../../labs/scale-out/enhancements.md"
};

static const unsigned char file_252[] = {
#embed "../../../labs/scale-out/execute.md"
};

static const unsigned char file_253[] = {
#embed "../../../labs/scale-out/execute.test.md"
};

static const unsigned char file_254[] = {
#embed "../../../labs/scale-out/images/migration.svg"
};

static const unsigned char file_255[] = {
#embed "../../../labs/scale-out/overview.md"
};

static const unsigned char file_256[] = {
#embed "../../../labs/scale-out/overview.test.md"
};

static const unsigned char file_257[] = {
#embed "../../../labs/scale-out/setup.md"
};

static const unsigned char file_258[] = {
#embed "../../../labs/scale-out/setup.test.md"
};

static const unsigned char file_259[] = {
#embed "../../../labs/scale-up/enhancements.md"
};

static const unsigned char file_260[] = {
#embed "../../../labs/scale-up/execute.md"
};

static const unsigned char file_261[] = {
#embed "../../../labs/scale-up/execute.test.md"
};

static const unsigned char file_262[] = {
#embed "../../../labs/scale-up/images/duplicate-write.svg"
};

static const unsigned char file_263[] = {
#embed "../../../labs/scale-up/overview.md"
};

static const unsigned char file_264[] = {
#embed "../../../labs/scale-up/setup.md"
};

static const unsigned char file_265[] = {
#embed "../../../labs/scale-up/setup.test.md"
};

static const unsigned char file_266[] = {
#embed "released/0.1.0+202612230745.tar.gz"
};

static const unsigned char file_267[] = {
#embed "released/0.1.0.tar.gz"
};

static const unsigned char file_268[] = {
#embed "released/0.10.0.tar.gz"
};

static const unsigned char file_269[] = {
#embed "released/0.11.0.tar.gz"
};

static const unsigned char file_270[] = {
#embed "released/0.12.0.tar.gz"
};

static const unsigned char file_271[] = {
#embed "released/0.13.0.tar.gz"
};

static const unsigned char file_272[] = {
#embed "released/0.14.0.tar.gz"
};

static const unsigned char file_273[] = {
#embed "released/0.2.0.tar.gz"
};

static const unsigned char file_274[] = {
#embed "released/0.3.0.tar.gz"
};

static const unsigned char file_275[] = {
#embed "released/0.4.0.tar.gz"
};

static const unsigned char file_276[] = {
#embed "released/0.5.0.tar.gz"
};

static const unsigned char file_277[] = {
#embed "released/0.6.0.tar.gz"
};

static const unsigned char file_278[] = {
#embed "released/0.7.0.tar.gz"
};

static const unsigned char file_279[] = {
#embed "released/0.8.0.tar.gz"
};

static const unsigned char file_280[] = {
#embed "released/0.9.0.tar.gz"
};

static const struct bundled_file files[] = {
    {"Docs/Changelog.md", file_0, sizeof file_0},
    {"Docs/README.md", file_1, sizeof file_1},
    {"Docs/connect/Drivers.md", file_2, sizeof file_2},
    {"Docs/connect/RealCluster.md", file_3, sizeof file_3},
    {"Docs/connect/ShardKeys.md", file_4, sizeof file_4},
    {"Docs/format/Checks.md", file_5, sizeof file_5},
    {"Docs/format/Constraints.md", file_6, sizeof file_6},
    {"Docs/format/Controls.md", file_7, sizeof file_7},
    {"Docs/format/Data.md", file_8, sizeof file_8},
    {"Docs/format/Diagnosis.md", file_9, sizeof file_9},
    {"Docs/format/Exercises.md", file_10, sizeof file_10},
    {"Docs/format/Pictures.md", file_11, sizeof file_11},
    {"Docs/format/Questions.md", file_12, sizeof file_12},
    {"Docs/format/Text.md", file_13, sizeof file_13},
    {"Docs/images/assignments.png", file_14, sizeof file_14},
    {"Docs/images/dashboard.png", file_15, sizeof file_15},
    {"Docs/images/demo.png", file_16, sizeof file_16},
    {"Docs/images/download-grades.png", file_17, sizeof file_17},
    {"Docs/images/exam.png", file_18, sizeof file_18},
    {"Docs/images/extensions.png", file_19, sizeof file_19},
    {"Docs/images/first-lab-1.png", file_20, sizeof file_20},
    {"Docs/images/first-lab-2.png", file_21, sizeof file_21},
    {"Docs/images/first-lab-3.png", file_22, sizeof file_22},
    {"Docs/images/first-lab-4.png", file_23, sizeof file_23},
    {"Docs/images/grade.png", file_24, sizeof file_24},
    {"Docs/images/gradebook.png", file_25, sizeof file_25},
    {"Docs/images/guide.png", file_26, sizeof file_26},
    {"Docs/images/homework.png", file_27, sizeof file_27},
    {"Docs/images/lab.png", file_28, sizeof file_28},
    {"Docs/images/pack.png", file_29, sizeof file_29},
    {"Docs/images/people.png", file_30, sizeof file_30},
    {"Docs/images/preview.png", file_31, sizeof file_31},
    {"Docs/images/projector.png", file_32, sizeof file_32},
    {"Docs/images/regrade.png", file_33, sizeof file_33},
    {"Docs/images/rehearsal.png", file_34, sizeof file_34},
    {"Docs/images/scene-account.png", file_35, sizeof file_35},
    {"Docs/images/scene-balancers.png", file_36, sizeof file_36},
    {"Docs/images/scene-capacity.png", file_37, sizeof file_37},
    {"Docs/images/scene-cloud.png", file_38, sizeof file_38},
    {"Docs/images/scene-documents.png", file_39, sizeof file_39},
    {"Docs/images/scene-hashing.png", file_40, sizeof file_40},
    {"Docs/images/scene-index.png", file_41, sizeof file_41},
    {"Docs/images/scene-load-test.png", file_42, sizeof file_42},
    {"Docs/images/scene-oplog.png", file_43, sizeof file_43},
    {"Docs/images/scene-pools.png", file_44, sizeof file_44},
    {"Docs/images/scene-purchase.png", file_45, sizeof file_45},
    {"Docs/images/scene-queries.png", file_46, sizeof file_46},
    {"Docs/images/scene-race.png", file_47, sizeof file_47},
    {"Docs/images/scene-regions.png", file_48, sizeof file_48},
    {"Docs/images/scene-replicas.png", file_49, sizeof file_49},
    {"Docs/images/scene-requests.png", file_50, sizeof file_50},
    {"Docs/images/scene-ring.png", file_51, sizeof file_51},
    {"Docs/images/scene-scalers.png", file_52, sizeof file_52},
    {"Docs/images/scene-services.png", file_53, sizeof file_53},
    {"Docs/images/scene-shards.png", file_54, sizeof file_54},
    {"Docs/images/scene-transactions.png", file_55, sizeof file_55},
    {"Docs/images/verify.png", file_56, sizeof file_56},
    {"Docs/images/written-answer.png", file_57, sizeof file_57},
    {"Docs/internals/Architecture.md", file_58, sizeof file_58},
    {"Docs/internals/Contributing.md", file_59, sizeof file_59},
    {"Docs/internals/Glossary.md", file_60, sizeof file_60},
    {"Docs/internals/Performance.md", file_61, sizeof file_61},
    {"Docs/internals/Simulation.md", file_62, sizeof file_62},
    {"Docs/learn/Browser.md", file_63, sizeof file_63},
    {"Docs/learn/Cluster.md", file_64, sizeof file_64},
    {"Docs/learn/FirstLab.md", file_65, sizeof file_65},
    {"Docs/learn/Labs.md", file_66, sizeof file_66},
    {"Docs/learn/Terminal.md", file_67, sizeof file_67},
    {"Docs/learn/Terms.md", file_68, sizeof file_68},
    {"Docs/operate/Deployment.md", file_69, sizeof file_69},
    {"Docs/operate/Installing.md", file_70, sizeof file_70},
    {"Docs/operate/Monitoring.md", file_71, sizeof file_71},
    {"Docs/operate/Stores.md", file_72, sizeof file_72},
    {"Docs/operate/Upgrading.md", file_73, sizeof file_73},
    {"Docs/reference/ClusterCompatibility.md", file_74, sizeof file_74},
    {"Docs/reference/Commands.md", file_75, sizeof file_75},
    {"Docs/reference/Compatibility.md", file_76, sizeof file_76},
    {"Docs/reference/Connections.md", file_77, sizeof file_77},
    {"Docs/reference/Grading.md", file_78, sizeof file_78},
    {"Docs/reference/LabFormat.md", file_79, sizeof file_79},
    {"Docs/reference/Limits.md", file_80, sizeof file_80},
    {"Docs/reference/Lint.md", file_81, sizeof file_81},
    {"Docs/reference/Metrics.md", file_82, sizeof file_82},
    {"Docs/reference/Models.md", file_83, sizeof file_83},
    {"Docs/reference/PromQL.md", file_84, sizeof file_84},
    {"Docs/reference/Scenes.md", file_85, sizeof file_85},
    {"Docs/reference/ServiceModels.md", file_86, sizeof file_86},
    {"Docs/reference/Shell.md", file_87, sizeof file_87},
    {"Docs/shell/alerts.md", file_88, sizeof file_88},
    {"Docs/shell/app.md", file_89, sizeof file_89},
    {"Docs/shell/atlas.md", file_90, sizeof file_90},
    {"Docs/shell/bulk.md", file_91, sizeof file_91},
    {"Docs/shell/bulkfind.md", file_92, sizeof file_92},
    {"Docs/shell/charts.md", file_93, sizeof file_93},
    {"Docs/shell/cluster.md", file_94, sizeof file_94},
    {"Docs/shell/collection.md", file_95, sizeof file_95},
    {"Docs/shell/cost.md", file_96, sizeof file_96},
    {"Docs/shell/cursor.md", file_97, sizeof file_97},
    {"Docs/shell/database.md", file_98, sizeof file_98},
    {"Docs/shell/databases.md", file_99, sizeof file_99},
    {"Docs/shell/ec2.md", file_100, sizeof file_100},
    {"Docs/shell/elastic.md", file_101, sizeof file_101},
    {"Docs/shell/events.md", file_102, sizeof file_102},
    {"Docs/shell/explainable.md", file_103, sizeof file_103},
    {"Docs/shell/faults.md", file_104, sizeof file_104},
    {"Docs/shell/files.md", file_105, sizeof file_105},
    {"Docs/shell/functions.md", file_106, sizeof file_106},
    {"Docs/shell/language.md", file_107, sizeof file_107},
    {"Docs/shell/load.md", file_108, sizeof file_108},
    {"Docs/shell/metrics.md", file_109, sizeof file_109},
    {"Docs/shell/mongo.md", file_110, sizeof file_110},
    {"Docs/shell/nodes.md", file_111, sizeof file_111},
    {"Docs/shell/pools.md", file_112, sizeof file_112},
    {"Docs/shell/prometheus.md", file_113, sizeof file_113},
    {"Docs/shell/rebalancer.md", file_114, sizeof file_114},
    {"Docs/shell/regions.md", file_115, sizeof file_115},
    {"Docs/shell/rs.md", file_116, sizeof file_116},
    {"Docs/shell/saga.md", file_117, sizeof file_117},
    {"Docs/shell/scaler.md", file_118, sizeof file_118},
    {"Docs/shell/servers.md", file_119, sizeof file_119},
    {"Docs/shell/session.md", file_120, sizeof file_120},
    {"Docs/shell/sh.md", file_121, sizeof file_121},
    {"Docs/shell/stress.md", file_122, sizeof file_122},
    {"Docs/shell/traffic.md", file_123, sizeof file_123},
    {"Docs/teach/Assignments.md", file_124, sizeof file_124},
    {"Docs/teach/Classes.md", file_125, sizeof file_125},
    {"Docs/teach/Exams.md", file_126, sizeof file_126},
    {"Docs/teach/FirstClass.md", file_127, sizeof file_127},
    {"Docs/teach/Grades.md", file_128, sizeof file_128},
    {"Docs/teach/LTI.md", file_129, sizeof file_129},
    {"Docs/teach/Planning.md", file_130, sizeof file_130},
    {"Docs/teach/Presenting.md", file_131, sizeof file_131},
    {"Docs/teach/Privacy.md", file_132, sizeof file_132},
    {"Docs/teach/Regrading.md", file_133, sizeof file_133},
    {"Docs/teach/Verifying.md", file_134, sizeof file_134},
    {"Docs/write/Cases.md", file_135, sizeof file_135},
    {"Docs/write/Courses.md", file_136, sizeof file_136},
    {"Docs/write/Designs.md", file_137, sizeof file_137},
    {"Docs/write/Editors.md", file_138, sizeof file_138},
    {"Docs/write/FirstLab.md", file_139, sizeof file_139},
    {"Docs/write/Puzzles.md", file_140, sizeof file_140},
    {"Docs/write/Races.md", file_141, sizeof file_141},
    {"Docs/write/Tutorials.md", file_142, sizeof file_142},
    {"labs/courses/elastic-scaling.md", file_143, sizeof file_143},
    {"labs/courses/mongodb-at-scale.md", file_144, sizeof file_144},
    {"labs/courses/on-call.md", file_145, sizeof file_145},
    {"labs/courses/operations.md", file_146, sizeof file_146},
    {"labs/courses/own-database.md", file_147, sizeof file_147},
    {"labs/courses/platform.md", file_148, sizeof file_148},
    {"labs/courses/puzzles.md", file_149, sizeof file_149},
    {"labs/courses/scalability-patterns.md", file_150, sizeof file_150},
    {"labs/courses/scale-out.md", file_151, sizeof file_151},
    {"labs/courses/sharding.md", file_152, sizeof file_152},
    {"labs/elastic/consensus.md", file_153, sizeof file_153},
    {"labs/elastic/consensus.test.md", file_154, sizeof file_154},
    {"labs/elastic/enhancements.md", file_155, sizeof file_155},
    {"labs/elastic/images/daily-load.svg", file_156, sizeof file_156},
    {"labs/elastic/manager.md", file_157, sizeof file_157},
    {"labs/elastic/manager.test.md", file_158, sizeof file_158},
    {"labs/elastic/multi-region.md", file_159, sizeof file_159},
    {"labs/elastic/multi-region.test.md", file_160, sizeof file_160},
    {"labs/elastic/nodes.md", file_161, sizeof file_161},
    {"labs/elastic/nodes.test.md", file_162, sizeof file_162},
    {"labs/elastic/rebalancing.md", file_163, sizeof file_163},
    {"labs/elastic/rebalancing.test.md", file_164, sizeof file_164},
    {"labs/elastic/resource-scaling.md", file_165, sizeof file_165},
    {"labs/elastic/resource-scaling.test.md", file_166, sizeof file_166},
    {"labs/elastic/transactions.md", file_167, sizeof file_167},
    {"labs/elastic/transactions.test.md", file_168, sizeof file_168},
    {"labs/mongodb/auto-scaling.md", file_169, sizeof file_169},
    {"labs/mongodb/auto-scaling.test.md", file_170, sizeof file_170},
    {"labs/mongodb/connection-pools.md", file_171, sizeof file_171},
    {"labs/mongodb/connection-pools.test.md", file_172, sizeof file_172},
    {"labs/mongodb/data/customers.csv", file_173, sizeof file_173},
    {"labs/mongodb/data/modelling.js", file_174, sizeof file_174},
    {"labs/mongodb/data/orders.jsonl", file_175, sizeof file_175},
    {"labs/mongodb/data/parcels.csv", file_176, sizeof file_176},
    {"labs/mongodb/documents.md", file_177, sizeof file_177},
    {"labs/mongodb/enhancements.md", file_178, sizeof file_178},
    {"labs/mongodb/images/causal-read.svg", file_179, sizeof file_179},
    {"labs/mongodb/images/chunk-boundaries.svg", file_180, sizeof file_180},
    {"labs/mongodb/images/hpa-loop.svg", file_181, sizeof file_181},
    {"labs/mongodb/modelling.md", file_182, sizeof file_182},
    {"labs/mongodb/modelling.test.md", file_183, sizeof file_183},
    {"labs/mongodb/queries.md", file_184, sizeof file_184},
    {"labs/mongodb/queries.test.md", file_185, sizeof file_185},
    {"labs/mongodb/regional-reads.md", file_186, sizeof file_186},
    {"labs/mongodb/regional-reads.test.md", file_187, sizeof file_187},
    {"labs/mongodb/removing-a-shard.md", file_188, sizeof file_188},
    {"labs/mongodb/removing-a-shard.test.md", file_189, sizeof file_189},
    {"labs/mongodb/safe-writes.md", file_190, sizeof file_190},
    {"labs/mongodb/safe-writes.test.md", file_191, sizeof file_191},
    {"labs/mongodb/shard-keys.md", file_192, sizeof file_192},
    {"labs/mongodb/shard-keys.test.md", file_193, sizeof file_193},
    {"labs/mongodb/sharded-cluster.md", file_194, sizeof file_194},
    {"labs/mongodb/sharded-cluster.test.md", file_195, sizeof file_195},
    {"labs/mongodb/unique-values.md", file_196, sizeof file_196},
    {"labs/mongodb/unique-values.test.md", file_197, sizeof file_197},
    {"labs/on-call/checkout.md", file_198, sizeof file_198},
    {"labs/on-call/checkout.test.md", file_199, sizeof file_199},
    {"labs/on-call/full-disk.md", file_200, sizeof file_200},
    {"labs/on-call/full-disk.test.md", file_201, sizeof file_201},
    {"labs/on-call/images/checkout.svg", file_202, sizeof file_202},
    {"labs/on-call/images/full-disk.svg", file_203, sizeof file_203},
    {"labs/on-call/images/slow-queries.svg", file_204, sizeof file_204},
    {"labs/on-call/images/slow-writes.svg", file_205, sizeof file_205},
    {"labs/on-call/slow-queries.md", file_206, sizeof file_206},
    {"labs/on-call/slow-queries.test.md", file_207, sizeof file_207},
    {"labs/on-call/slow-writes.md", file_208, sizeof file_208},
    {"labs/on-call/slow-writes.test.md", file_209, sizeof file_209},
    {"labs/operations/maintenance.md", file_210, sizeof file_210},
    {"labs/operations/maintenance.test.md", file_211, sizeof file_211},
    {"labs/operations/migration.md", file_212, sizeof file_212},
    {"labs/operations/migration.test.md", file_213, sizeof file_213},
    {"labs/operations/restore.md", file_214, sizeof file_214},
    {"labs/operations/restore.test.md", file_215, sizeof file_215},
    {"labs/patterns/architecture.md", file_216, sizeof file_216},
    {"labs/patterns/architecture.test.md", file_217, sizeof file_217},
    {"labs/patterns/caching.md", file_218, sizeof file_218},
    {"labs/patterns/caching.test.md", file_219, sizeof file_219},
    {"labs/patterns/cap.md", file_220, sizeof file_220},
    {"labs/patterns/cap.test.md", file_221, sizeof file_221},
    {"labs/patterns/enhancements.md", file_222, sizeof file_222},
    {"labs/patterns/load-balancing.md", file_223, sizeof file_223},
    {"labs/patterns/load-balancing.test.md", file_224, sizeof file_224},
    {"labs/patterns/partitioning.md", file_225, sizeof file_225},
    {"labs/patterns/partitioning.test.md", file_226, sizeof file_226},
    {"labs/patterns/resilience.md", file_227, sizeof file_227},
    {"labs/patterns/resilience.test.md", file_228, sizeof file_228},
    {"labs/patterns/scaling.md", file_229, sizeof file_229},
    {"labs/patterns/scaling.test.md", file_230, sizeof file_230},
    {"labs/patterns/statelessness.md", file_231, sizeof file_231},
    {"labs/patterns/statelessness.test.md", file_232, sizeof file_232},
    {"labs/platform/alerts.md", file_233, sizeof file_233},
    {"labs/platform/alerts.test.md", file_234, sizeof file_234},
    {"labs/platform/database-scaling.md", file_235, sizeof file_235},
    {"labs/platform/database-scaling.test.md", file_236, sizeof file_236},
    {"labs/platform/enhancements.md", file_237, sizeof file_237},
    {"labs/platform/images/synchronous.svg", file_238, sizeof file_238},
    {"labs/platform/stress-test.md", file_239, sizeof file_239},
    {"labs/platform/stress-test.test.md", file_240, sizeof file_240},
    {"labs/puzzles/hot-chunks.md", file_241, sizeof file_241},
    {"labs/puzzles/hot-chunks.test.md", file_242, sizeof file_242},
    {"labs/puzzles/one-index.md", file_243, sizeof file_243},
    {"labs/puzzles/one-index.test.md", file_244, sizeof file_244},
    {"labs/puzzles/shard-key.md", file_245, sizeof file_245},
    {"labs/puzzles/shard-key.test.md", file_246, sizeof file_246},
    {"labs/puzzles/votes.md", file_247, sizeof file_247},
    {"labs/puzzles/votes.test.md", file_248, sizeof file_248},
    {"labs/puzzles/zones.md", file_249, sizeof file_249},
    {"labs/puzzles/zones.test.md", file_250, sizeof file_250},
    {"labs/scale-out/enhancements.md", file_251, sizeof file_251},
    {"labs/scale-out/execute.md", file_252, sizeof file_252},
    {"labs/scale-out/execute.test.md", file_253, sizeof file_253},
    {"labs/scale-out/images/migration.svg", file_254, sizeof file_254},
    {"labs/scale-out/overview.md", file_255, sizeof file_255},
    {"labs/scale-out/overview.test.md", file_256, sizeof file_256},
    {"labs/scale-out/setup.md", file_257, sizeof file_257},
    {"labs/scale-out/setup.test.md", file_258, sizeof file_258},
    {"labs/scale-up/enhancements.md", file_259, sizeof file_259},
    {"labs/scale-up/execute.md", file_260, sizeof file_260},
    {"labs/scale-up/execute.test.md", file_261, sizeof file_261},
    {"labs/scale-up/images/duplicate-write.svg", file_262, sizeof file_262},
    {"labs/scale-up/overview.md", file_263, sizeof file_263},
    {"labs/scale-up/setup.md", file_264, sizeof file_264},
    {"labs/scale-up/setup.test.md", file_265, sizeof file_265},
    {"released/0.1.0+202612230745.tar.gz", file_266, sizeof file_266},
    {"released/0.1.0.tar.gz", file_267, sizeof file_267},
    {"released/0.10.0.tar.gz", file_268, sizeof file_268},
    {"released/0.11.0.tar.gz", file_269, sizeof file_269},
    {"released/0.12.0.tar.gz", file_270, sizeof file_270},
    {"released/0.13.0.tar.gz", file_271, sizeof file_271},
    {"released/0.14.0.tar.gz", file_272, sizeof file_272},
    {"released/0.2.0.tar.gz", file_273, sizeof file_273},
    {"released/0.3.0.tar.gz", file_274, sizeof file_274},
    {"released/0.4.0.tar.gz", file_275, sizeof file_275},
    {"released/0.5.0.tar.gz", file_276, sizeof file_276},
    {"released/0.6.0.tar.gz", file_277, sizeof file_277},
    {"released/0.7.0.tar.gz", file_278, sizeof file_278},
    {"released/0.8.0.tar.gz", file_279, sizeof file_279},
    {"released/0.9.0.tar.gz", file_280, sizeof file_280},
};

size_t bundled_file_count(void) { return sizeof files / sizeof files[0]; }

const struct bundled_file *bundled_file(size_t index) { return &files[index]; }
