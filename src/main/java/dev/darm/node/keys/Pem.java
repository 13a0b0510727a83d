package dev.darm.node.keys;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** Keys and certificates as PEM text (RFC 7468): PKCS#8 and X.509. */
final class Pem {

    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String RSA_KEY = "RSA PRIVATE KEY";
    private static final String CERTIFICATE = "CERTIFICATE";

    private Pem() {}

    static String write(PrivateKey key) throws IOException {
        return write(PRIVATE_KEY, key.getEncoded());
    }

    static String write(X509Certificate certificate) throws IOException, GeneralSecurityException {
        return write(CERTIFICATE, certificate.getEncoded());
    }

    /** The RSA key in {@code text}; {@code origin} names the file in messages, which never show the key. */
    static RSAPrivateCrtKey key(String origin, String text) throws UnusableKey {
        // a key of the operator's own may be in PKCS#1, which Akka reads too
        boolean bare = text.contains("BEGIN " + RSA_KEY);
        byte[] der = read(origin, bare ? RSA_KEY : PRIVATE_KEY, text);
        try {
            byte[] pkcs8 = bare
                    ? new PrivateKeyInfo(
                                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), der)
                            .getEncoded()
                    : der;
            if (KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(pkcs8))
                            instanceof RSAPrivateCrtKey key
                    && isWhole(key)) return key;
        } catch (GeneralSecurityException | IOException e) {
            throw new UnusableKey.Damaged(origin + ": expected an RSA key in PKCS#8");
        }
        throw new UnusableKey.Damaged(origin + ": the numbers of the key do not fit each other");
    }

    /** Whether its numbers are those of its modulus (RFC 8017, 3.2): the file has no checksum. */
    private static boolean isWhole(RSAPrivateCrtKey key) {
        BigInteger p = key.getPrimeP();
        BigInteger q = key.getPrimeQ();
        return p.multiply(q).equals(key.getModulus())
                && fits(key, p, key.getPrimeExponentP())
                && fits(key, q, key.getPrimeExponentQ())
                && areInverse(q, key.getCrtCoefficient(), p);
    }

    private static boolean fits(RSAPrivateCrtKey key, BigInteger prime, BigInteger exponent) {
        BigInteger order = prime.subtract(BigInteger.ONE);
        return areInverse(key.getPublicExponent(), exponent, order)
                && areInverse(key.getPublicExponent(), key.getPrivateExponent(), order);
    }

    private static boolean areInverse(BigInteger one, BigInteger other, BigInteger modulus) {
        return modulus.signum() > 0 && one.multiply(other).mod(modulus).equals(BigInteger.ONE);
    }

    static X509Certificate certificate(String origin, String text) throws UnusableKey {
        byte[] der = read(origin, CERTIFICATE, text);
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        } catch (GeneralSecurityException e) {
            throw new UnusableKey.Damaged(origin + ": not a certificate: " + e.getMessage());
        }
    }

    private static String write(String label, byte[] der) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, der));
        }
        return text.toString();
    }

    private static byte[] read(String origin, String label, String text) throws UnusableKey {
        String expected = origin + ": expected one PEM block \"BEGIN " + label + "\"";
        try (PemReader reader = new PemReader(new StringReader(text))) {
            PemObject object = reader.readPemObject();
            if (object == null) throw new UnusableKey.Damaged(expected + ", found none");
            if (!object.getType().equals(label))
                throw new UnusableKey.Damaged(expected + ", found \"BEGIN " + object.getType() + "\"");
            return object.getContent();
        } catch (UnusableKey e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new UnusableKey.Damaged(expected + ", found a damaged one: " + e.getMessage());
        }
    }
}
