package org.ftqueue.spring;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** A copy of the application's Jackson 2 mapper that takes no class name from a body. */
final class Jackson2Json implements FtqJson {
    private final ObjectMapper mapper;

    Jackson2Json(BeanFactory beans) {
        mapper = beans.getBeanProvider(ObjectMapper.class)
                .getIfAvailable(ObjectMapper::new)
                .copy()
                .deactivateDefaultTyping()
                .setPolymorphicTypeValidator(new NoClassNames())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    @Override
    public byte[] write(Object job) throws IOException {
        return mapper.writeValueAsBytes(job);
    }

    @Override
    public @Nullable Object read(byte[] json, Type type) throws IOException {
        return mapper.readValue(json, mapper.constructType(type));
    }

    private static final class NoClassNames extends PolymorphicTypeValidator.Base {
        private static final long serialVersionUID = 1;

        @Override
        public PolymorphicTypeValidator.Validity validateSubClassName(
                MapperConfig<?> config, JavaType base, String name) {
            return PolymorphicTypeValidator.Validity.DENIED;
        }
    }
}
