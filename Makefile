SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.PHONY: run serve demo build dev package wheel release install uninstall setup setup-integration build-tests lint \
	test test-integration test-all record record-release screenshots format clean

# Start the first lab at a terminal. Without a terminal, play the SCALE-OUT labs and show each verdict.
run: build
	@if [ -t 0 ] && [ -t 1 ]; then exec .build/release/shardlab run scale-out/overview; else $(MAKE) --no-print-directory demo; fi

# Open the labs in a browser.
serve: build
	@exec .build/release/shardlab serve --open

demo: build
	@data=$$(mktemp -d); trap 'rm -rf "$$data"' EXIT; failed=0; \
	for lab in overview setup execute; do \
		.build/release/shardlab run scale-out/$$lab --mode demo --plain --data-dir "$$data" || failed=1; \
	done; exit $$failed

# The program and the tests share one build. Debug information would account for a sixth of the build time.
# With jemalloc and huge pages the compiler is a tenth faster.
ALLOCATOR = LD_PRELOAD=$(firstword $(wildcard /usr/lib/*/libjemalloc.so.2)) MALLOC_CONF=thp:always
FRONTEND := .build/toolchain/bin/swift-frontend
# With spare jobs, a module on the critical path starts as soon as it can; .ci/swift-frontend gives it priority.
JOBS := $(shell echo $$(($$(nproc) + 6)))
BUILD = $(ALLOCATOR) swift build -c release -debug-info-format none --jobs $(JOBS) \
	-Xswiftc -driver-use-frontend-path -Xswiftc '$(CURDIR)/$(FRONTEND)'
PROGRAM := .build/release/shardlab
export SHARDLAB_COMMIT := $(shell git describe --always --dirty --exclude '*' 2>/dev/null)

build: setup $(FRONTEND)
	$(BUILD) --product shardlab

# The incremental debug build. TEST runs a Swift test target, a pytest file or `record` against it.
dev: setup
	@$(ALLOCATOR) .ci/dev '$(TEST)' '$(FILTER)'

# Swift looks for its libraries next to the frontend.
$(FRONTEND): .ci/swift-frontend
	@install -D $< $@
	@ln -sfn "$$(swiftc -print-target-info | sed -n 's|.*"runtimeResourcePath": "\(.*\)/swift".*|\1|p')" $(@D)/../lib

# Write a Debian package, and an archive for other Linux systems, into this folder.
package: build
	@.ci/setup package
	@.ci/package/debian $(PROGRAM) .
	@.ci/package/archive $(PROGRAM) .

# Write a wheel with the program and its pytest plugin into this folder.
wheel: build
	@.ci/setup package
	@.ci/package/wheel $(PROGRAM) .

# Write the wheel, the package and the archive of a tagged commit into .build/dist.
release: build
	@.ci/setup package
	@rm -rf .build/dist
	@.ci/package/release $(PROGRAM) .build/dist

# The installation prefix. DESTDIR is prepended to it, and is only set by packagers.
PREFIX ?= /usr/local
INSTALLED := bin/shardlab bin/shardlab-admin share/doc/shardlab share/man/man1/shardlab.1.gz \
	share/bash-completion/completions/shardlab share/zsh/site-functions/_shardlab \
	share/fish/vendor_completions.d/shardlab.fish

# With sudo, copy what the user has built: root may not have Swift, and would leave files that the user cannot change.
install: $(if $(SUDO_USER),,build)
	@.ci/package/install $(PROGRAM) "$(DESTDIR)$(PREFIX)"
	@echo "Installed $(DESTDIR)$(PREFIX)/bin/shardlab"

uninstall:
	@for path in $(INSTALLED); do rm -rf "$(DESTDIR)$(PREFIX)/$$path"; done

setup:
	@.ci/setup

setup-integration: setup
	@.ci/setup integration

build-tests: build
	$(BUILD) --product ShardLabPackageTests

# SUITES='browser lti' runs only these suites, and CONTINUE=1 only those that have not passed on this commit.
# DEADLINE is the Unix time at which the suites stop.
SELECTION = $(if $(CONTINUE),--continue) $(if $(SUITE_JOBS),--jobs $(SUITE_JOBS)) \
	$(if $(DEADLINE),--deadline $(DEADLINE)) $(SUITES)

lint:
	@.ci/setup test
	@.ci/test lint

test: build-tests
	@.ci/setup test
	@.ci/test quick $(SELECTION)

test-integration: setup-integration build-tests
	@.ci/test integration $(SELECTION)

test-all: setup-integration build-tests
	@.ci/setup all
	@.ci/test all $(SELECTION)

record: build-tests
	@.ci/record .build/release

SCRIPT := PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=Tests/EndToEnd .build/tools/python/bin/python -m

# Record the fixtures of a release, which every later version must accept.
record-release: setup-integration build-tests
	$(SCRIPT) release.record $(PROGRAM)
	$(SCRIPT) lti.released $(PROGRAM)

screenshots: setup-integration build
	$(SCRIPT) browser.scripts.screenshots
	$(SCRIPT) browser.scripts.record_readme

format:
	swift format --in-place --recursive --parallel Package.swift Sources Tests

clean:
	rm -rf .build shardlab_*.deb shardlab-*.tar.gz shardlab-*.whl
