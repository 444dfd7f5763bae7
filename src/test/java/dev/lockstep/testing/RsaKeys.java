package dev.lockstep.testing;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/** Keys of 2048 bits from known primes. Without the optimising compiler, the search for new primes takes seconds. */
final class RsaKeys {
    private static final List<BigInteger> PRIMES = IntStream.of(105, 179, 1397, 3177, 5025, 5409, 6083, 6369, 6615, 7137, 7953, 8049)
        .mapToObj(distance -> BigInteger.TWO.pow(1024).subtract(BigInteger.valueOf(distance))).toList();
    private static final Iterator<List<BigInteger>> UNUSED = PRIMES.stream()
        .flatMap(p -> PRIMES.stream().filter(q -> q.compareTo(p) < 0).map(q -> List.of(p, q))).toList().iterator();

    private RsaKeys() {}

    /** Another pair at each call, for 66 calls. */
    static synchronized KeyPair next() throws GeneralSecurityException {
        List<BigInteger> primes = UNUSED.next();
        BigInteger p = primes.get(0);
        BigInteger q = primes.get(1);
        BigInteger e = RSAKeyGenParameterSpec.F4;
        BigInteger belowP = p.subtract(BigInteger.ONE);
        BigInteger belowQ = q.subtract(BigInteger.ONE);
        BigInteger d = e.modInverse(belowP.multiply(belowQ));
        KeyFactory keys = KeyFactory.getInstance("RSA");
        return new KeyPair(keys.generatePublic(new RSAPublicKeySpec(p.multiply(q), e)),
            keys.generatePrivate(new RSAPrivateCrtKeySpec(p.multiply(q), e, d, p, q, d.mod(belowP), d.mod(belowQ), q.modInverse(p))));
    }
}
