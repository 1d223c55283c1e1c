package org.ftqueue.spring;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;

/** A copy of the application's Jackson 3 mapper that takes no class name from a body. */
final class Jackson3Json implements FtqJson {
    private final JsonMapper mapper;

    Jackson3Json(BeanFactory beans) {
        mapper = beans.getBeanProvider(JsonMapper.class)
                .getIfAvailable(JsonMapper::new)
                .rebuild()
                .deactivateDefaultTyping()
                .polymorphicTypeValidator(new NoClassNames())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }

    static boolean hasMapper(BeanFactory beans) {
        return beans.getBeanProvider(JsonMapper.class).getIfAvailable() != null;
    }

    @Override
    public byte[] write(Object job) {
        return mapper.writeValueAsBytes(job);
    }

    @Override
    public @Nullable Object read(byte[] json, Type type) {
        return mapper.readValue(json, mapper.constructType(type));
    }

    private static final class NoClassNames extends PolymorphicTypeValidator.Base {
        private static final long serialVersionUID = 1;

        @Override
        public PolymorphicTypeValidator.Validity validateSubClassName(
                DatabindContext context, JavaType base, String name) {
            return PolymorphicTypeValidator.Validity.DENIED;
        }
    }
}
