package dev.darm.sim.weave;

import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.KeyGenerator;

/** The calls among {@link Instances} by which keys, signatures and ciphers would take the JDK's own chance. In a world they are given that of the seed. */
public abstract sealed class Ciphers permits FileDates {

    Ciphers() {}

    public static void initialize(KeyPairGenerator generator, int bits) {
        if (WorldThread.here() == null) generator.initialize(bits);
        else generator.initialize(bits, new Entropy());
    }

    public static void initialize(KeyPairGenerator generator, AlgorithmParameterSpec parameters)
            throws InvalidAlgorithmParameterException {
        if (WorldThread.here() == null) generator.initialize(parameters);
        else generator.initialize(parameters, new Entropy());
    }

    public static void init(KeyGenerator generator, int bits) {
        if (WorldThread.here() == null) generator.init(bits);
        else generator.init(bits, new Entropy());
    }

    public static void initSign(Signature signature, PrivateKey key) throws InvalidKeyException {
        // that chooses the provider
        signature.initSign(key);
        if (WorldThread.here() != null && isOfTheJdk(signature.getProvider())) signature.initSign(key, new Entropy());
    }

    /** Any other is woven, and may do otherwise where it is given chance. */
    static boolean isOfTheJdk(Provider provider) {
        ClassLoader loader = provider.getClass().getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    public static void init(Cipher cipher, int mode, Key key) throws InvalidKeyException {
        if (WorldThread.here() == null) cipher.init(mode, key);
        else cipher.init(mode, key, new Entropy());
    }

    public static void init(Cipher cipher, int mode, Certificate certificate) throws InvalidKeyException {
        if (WorldThread.here() == null) cipher.init(mode, certificate);
        else cipher.init(mode, certificate, new Entropy());
    }

    public static void init(Cipher cipher, int mode, Key key, AlgorithmParameterSpec parameters)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (WorldThread.here() == null) cipher.init(mode, key, parameters);
        else cipher.init(mode, key, parameters, new Entropy());
    }

    public static void init(Cipher cipher, int mode, Key key, AlgorithmParameters parameters)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (WorldThread.here() == null) cipher.init(mode, key, parameters);
        else cipher.init(mode, key, parameters, new Entropy());
    }

    public static KEM.Encapsulator newEncapsulator(KEM kem, PublicKey key) throws InvalidKeyException {
        return WorldThread.here() == null ? kem.newEncapsulator(key) : kem.newEncapsulator(key, new Entropy());
    }
}
