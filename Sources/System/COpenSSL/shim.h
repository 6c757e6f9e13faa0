#ifndef SHARDLAB_COPENSSL_H
#define SHARDLAB_COPENSSL_H

#if !__has_include(<openssl/evp.h>)
#error "OpenSSL's headers are missing. On Debian, install libssl-dev."
#endif
#include <openssl/evp.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>
#include <dlfcn.h>
#include <stdbool.h>

/* OpenSSL is loaded on first use. Linking it would slow down every start of the program. */
#define SHARDLAB_COPENSSL_FUNCTIONS(F) \
    F(BN_bin2bn) F(BN_bn2bin) F(BN_free) F(BN_num_bits) F(ERR_clear_error) F(EVP_DigestSign) F(EVP_DigestSignInit) \
    F(EVP_DigestVerify) F(EVP_DigestVerifyInit) F(EVP_MD_CTX_free) F(EVP_MD_CTX_new) F(EVP_PKEY_CTX_free) \
    F(EVP_PKEY_CTX_new_from_name) F(EVP_PKEY_CTX_set_rsa_keygen_bits) F(EVP_PKEY_free) F(EVP_PKEY_fromdata) \
    F(EVP_PKEY_fromdata_init) F(EVP_PKEY_generate) F(EVP_PKEY_get_bn_param) F(EVP_PKEY_get_size) \
    F(EVP_PKEY_keygen_init) F(EVP_sha256) F(OSSL_PARAM_BLD_free) F(OSSL_PARAM_BLD_new) F(OSSL_PARAM_BLD_push_BN) \
    F(OSSL_PARAM_BLD_to_param) F(OSSL_PARAM_free) F(d2i_AutoPrivateKey) F(i2d_PrivateKey)

typedef struct {
#define F(name) __typeof__(name) *name;
    SHARDLAB_COPENSSL_FUNCTIONS(F)
#undef F
} shardlab_crypto_library;

/* Returns false if OpenSSL is not installed, or is too old. */
static inline bool shardlab_crypto_load(shardlab_crypto_library *library) {
    void *handle = dlopen("libcrypto.so.3", RTLD_NOW | RTLD_LOCAL);
    if (!handle) return false;
#define F(name) if (!(*(void **)&library->name = dlsym(handle, #name))) return false;
    SHARDLAB_COPENSSL_FUNCTIONS(F)
#undef F
    return true;
}

#endif
